import { InputError, type Place } from '@synod/tla';
import { elements, linesOf, members } from '../read/scan-json.js';

/** Throws an error for a part of a mapping, such as `let.node` or `rule 3: action`. */
export type Fail = (mappingPath: string, message: string) => never;

/** Creates the error reporter for a mapping file, given its text and name. */
export function createFail(text: string, file: string): Fail {
  return (mappingPath, message) => {
    throw new InputError('mapping', oneLine(`${mappingPath}: ${message}`), locate(text, file, mappingPath));
  };
}

/** Finds the line on which a rule or top-level field starts. */
function locate(text: string, file: string, mappingPath: string): Place {
  const fields = members(text);
  const [, rule] = /^rule (\d+)/.exec(mappingPath) ?? [];
  const name = rule === undefined ? /^\w+/.exec(mappingPath)?.[0] : 'lines';
  const field = fields.find((candidate) => candidate.name === name)?.offset;
  if (field === undefined) return { file };
  const offset = rule === undefined ? field : elements(text, field)[Number(rule) - 1];
  const [line] = offset === undefined ? [] : linesOf(text, [offset]);
  return { file, line };
}

/** Replaces control characters, so that a message stays on one line whatever it quotes. */
export function oneLine(message: string): string {
  return message.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}
