import { InputError } from '@synod/tla';
import { withRemedy } from '../diagnose/syntax.js';
import { catchStackOverflow, unsupportedAt } from './errors.js';
import { type Locate, lineEnd, placeAt, type Source, tokenize } from './lexer.js';
import { ModuleParser } from './module.js';
import type { Expression, Module } from './syntax.js';

/** One tab stop, which keeps bullets aligned. The remedies would take an unindented line for a new definition. */
const indent = ' '.repeat(8);

/**
 * Parses a text that must be exactly one expression, as if it followed the last line of a module.
 *
 * @param label takes the place of the file name in locations, which are relative to the text
 */
export function parseStandaloneExpression(
  text: string,
  label: string,
  after: Module,
): Pick<Module, 'recursive'> & { readonly body: Expression } {
  const source = tokenizeAfter(text, label, after.lines.length);
  const cursor = new ModuleParser(source, source.tokens.findIndex(({ type }) => type === '==') + 1);
  try {
    const body = catchStackOverflow({ file: label }, () => cursor.expression());
    if (cursor.peek().type !== 'end') throw cursor.unexpected('the end of the expression');
    const [instance] = cursor.dependencies;
    if (instance !== undefined) throw unsupportedAt('INSTANCE outside a module', instance.span);
    return { body, recursive: cursor.recursive };
  } catch (error) {
    if (!(error instanceof InputError) || !/^tla-(?:syntax|precedence)$/.test(error.code)) throw error;
    throw withRemedy(error, {
      code: source.code,
      offset: cursor.peek(-1).start,
      placeAt: (at) => placeAt(source, at),
    });
  }
}

/** A name is in scope only below its definition, so the tokens get line numbers beyond those of the module. */
function tokenizeAfter(text: string, label: string, lineCount: number): Source {
  const head = `---- MODULE Expression ----${'\n'.repeat(lineCount)}Expression ==`;
  const locate: Locate = ({ line, column }) => ({
    line: Math.max(1, line - lineCount - 1),
    column: Math.max(1, column - indent.length),
  });
  return tokenize([head, ...text.split(lineEnd)].join(`\n${indent}`), label, { text, locate });
}
