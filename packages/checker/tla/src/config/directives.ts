// The comments of a cfg file that address `synod check`. TLC ignores them.
import { InputError, type Place } from '../error.js';
import { configText } from './parser.js';
import { tokenize } from './tokenizer.js';

export interface Directive {
  readonly value: string;
  readonly place: Place;
}

export type Directives = Partial<Record<'expect' | 'module', Directive>>;

const usage =
  'Write "\\* synod: expect NAME", "\\* synod: expect NAME or NAME", "\\* synod: module NAME" or "\\* synod: module NAME, NAME", with nothing else in the comment.';

/** @throws InputError `directive` for one that is misspelt or repeated, and `cfg` if the text has no valid tokens */
export function parseDirectives(text: string, file: string): Directives {
  const directives: Directives = {};
  tokenize(configText(text, file), file, (comment, place) => {
    const [, name, value = ''] =
      /^\\\*\s*synod:\s*(\w+)\s+(\S+(?:(?:\s+or|(?<=,))\s+\S+)*)\s*$/.exec(comment) ?? [];
    if (name === 'expect' || name === 'module') {
      if (name in directives)
        throw new InputError('directive', `A cfg file can have only one "synod: ${name}".`, place);
      directives[name] = { value: value.replaceAll(/\s+/g, ' '), place };
    } else if (/^\s*synod:/.test(comment.slice(2)))
      throw new InputError('directive', `Invalid directive. ${usage}`, place);
  });
  return directives;
}
