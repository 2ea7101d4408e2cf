// The comments of a cfg file that address Synod. TLC ignores them.
import { InputError, type Place } from '../error.js';
import { tokenize } from './tokenizer.js';

export interface Directive {
  readonly value: string;
  readonly place: Place;
}

export interface Directives {
  expect?: Directive;
  module?: Directive;
  allow?: Directive[];
  bundled?: Directive[];
}

const usage =
  'Write "\\* synod: allow NAME", "\\* synod: allow NAME CHECK", "\\* synod: bundled NAME, NAME", "\\* synod: expect NAME", "\\* synod: expect NAME or NAME", "\\* synod: module NAME" or "\\* synod: module NAME, NAME", with nothing else in the comment.';

const patterns = [
  /^\\\*\s*synod:\s*(expect|module)\s+(\S+(?:(?:\s+or|(?<=,))\s+\S+)*)\s*$/,
  /^\\\*\s*synod:\s*(bundled)\s+(\w+(?:\s*,\s*\w+)*)\s*$/,
  /^\\\*\s*synod:\s*(allow)\s+(\S+(?:\s+\S+)?)\s*$/,
];

/** @throws InputError `directive` for one that is misspelt or repeated */
export function parseDirectives(text: string, file: string | undefined): Directives {
  const directives: Directives = {};
  tokenize(text, file, (comment, place) => {
    const [, name, value = ''] = patterns.flatMap((pattern) => pattern.exec(comment) ?? []);
    const directive = { value: value.replaceAll(/\s+/g, ' '), place };
    if (name === 'allow' || name === 'bundled') (directives[name] ??= []).push(directive);
    else if (name === 'expect' || name === 'module') {
      if (name in directives)
        throw new InputError('directive', `A cfg file can have only one "synod: ${name}".`, place);
      directives[name] = directive;
    } else if (/^\s*synod:/.test(comment.slice(2)))
      throw new InputError('directive', `Invalid directive. ${usage}`, place);
  });
  return directives;
}
