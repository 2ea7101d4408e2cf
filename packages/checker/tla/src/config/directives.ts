// The comments of a cfg file that address `synod check`. TLC ignores them.
import { InputError, type Place } from '../error.js';
import { closestMatch } from '../text/did-you-mean.js';
import { configText } from './parser.js';
import { tokenize } from './tokenizer.js';

export interface Directive {
  readonly value: string;
  readonly place: Place;
}

export type Directives = Partial<Record<'expect' | 'module', Directive>>;

const usage = 'Write "\\* synod: expect NAME" or "\\* synod: module NAME", with nothing else in the comment.';

/** @throws InputError `directive` for one that is misspelt or repeated, and `cfg` if the text has no valid tokens */
export function parseDirectives(text: string, file: string): Directives {
  const directives: Directives = {};
  tokenize(configText(text, file), file, (comment, place) => {
    const [, name, value = ''] = /^\\\*\s*synod:\s*(\w+)\s+(\S+)\s*$/.exec(comment) ?? [];
    if (name === 'expect' || name === 'module') {
      if (name in directives)
        throw new InputError('directive', `A cfg file can have only one "synod: ${name}".`, place);
      directives[name] = { value, place };
    } else if (
      comment
        .slice(2)
        .split(/[\r\n]/)
        .some(isMisspeltDirective)
    )
      throw new InputError('directive', `Invalid directive. ${usage}`, place);
  });
  return directives;
}

/** Synod is also the name of an algorithm, so "Synod: three acceptors" has to remain a comment. */
function isMisspeltDirective(line: string): boolean {
  if (/^\s*synod:|^[\s*@]*[Ss](?:ynod|YNOD)\W+[Ee]xpect\b/.test(line)) return true;
  // Later in a line, unless a second comment mark has switched it off.
  if (/^(?!.*\\\*).*\bsynod:\s*expect/i.test(line)) return true;
  const [, tool = '', separator = '', name = ''] =
    /^[\s*@]*([a-z]+)([\s:=_-]+)([a-z]+)[\s:=]+\S+\s*(?:\*+\))?\s*$/i.exec(line) ?? [];
  const isLabel = separator.trim() !== '';
  // One of the two words is right, and the other nearly so.
  if (tool.toLowerCase() === 'synod')
    return (
      (isLabel || tool === 'synod') &&
      (/^module$/i.test(name) || closestMatch(name, ['expect']) !== undefined)
    );
  return isLabel && /^(?:expect|module)$/.test(name) && closestMatch(tool, ['synod']) !== undefined;
}
