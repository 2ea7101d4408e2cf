import { type Config, configValue, type EvaluationError } from '@synod/tla';
import { sourceLineOf } from '@synod/tla/internal';

/** Names the cfg lines of the constants that occur on the line of a type error and have the rejected value. */
export function constantNotes({ message, place }: EvaluationError, config: Config): readonly string[] {
  const words = new Set(sourceLineOf(place)?.match(/\w+/g));
  const rejected = /, got (.*?)(?:: |$)|^cannot compare (.*?) with (.*?): /.exec(message)?.slice(1) ?? [];
  return Object.entries(config.constants).flatMap(([name, value]) => {
    const { file, line } = config.places.get(name) ?? {};
    const text = configValue(value);
    if (file === undefined || text === undefined || !words.has(name) || !rejected.includes(text)) return [];
    return `  note: ${file}:${line} sets ${name} = ${text}`;
  });
}
