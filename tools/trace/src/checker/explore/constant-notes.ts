import type { Config, EvaluationError } from '@synod/tla';
import { configValue, RejectedValueError, sourceLineOf } from '@synod/tla/internal';

/** Names the cfg lines of the constants that occur on the line of a type error and have the rejected value. */
export function constantNotes(error: EvaluationError, config: Config): readonly string[] {
  const words = new Set(sourceLineOf(error.place)?.match(/\w+/g));
  const rejected = error instanceof RejectedValueError ? error.values : [];
  return Object.entries(config.constants).flatMap(([name, value]) => {
    const { file, line } = config.places.get(name) ?? {};
    const text = configValue(value);
    if (file === undefined || text === undefined || !words.has(name) || !rejected.includes(text)) return [];
    return `  note: ${file}:${line} sets ${name} = ${text}`;
  });
}
