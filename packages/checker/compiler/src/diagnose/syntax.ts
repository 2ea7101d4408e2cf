// Finds the remedy for a syntax error. It runs only after parsing has failed, so it cannot reject a valid module.
import { InputError } from '@synod/tla';
import { type Fault, ParseError } from '../parse/errors.js';
import { standardModules } from '../resolve/standard-modules.js';
import { foreignKeywords, foreignMembers, forms } from './foreign.js';
import { expressionRules, foreignSyntax, headRules, type Rule } from './syntax-rules.js';

/** Where parsing failed. */
export interface Failure {
  /** The module's text without its comments. */
  readonly code: string;
  readonly offset: number;
  /** The offset of what the parser took for the start of a definition, if it failed before the `==`. */
  readonly head?: number | undefined;
  readonly placeAt: (offset: number) => InputError['place'];
}

interface ForeignToken {
  readonly offset: number;
  readonly text: string;
  readonly remedy: string;
}

/** The number of characters that are examined on each side of an error. */
const reach = 400;

/** Adds what to write instead. If the parser noticed a mistake only further on, the error moves to the mistake. */
export function withRemedy(error: InputError, { code: raw, offset, head, placeAt }: Failure): InputError {
  const code = raw
    .replaceAll(/"(?:[^"\\\r\n]|\\.)*"/g, (text) => `"${'_'.repeat(text.length - 2)}"`)
    .replaceAll('\r', '\n');
  const faults = error instanceof ParseError ? error.faults : [];
  if (faults.includes('misplaced')) return error;
  const mistake = faults.includes('unterminated') ? undefined : firstForeign(code, head ?? offset, offset);
  if (mistake !== undefined)
    return new InputError(
      error.code,
      `unexpected \`${mistake.text}\`: ${mistake.remedy}`,
      placeAt(mistake.offset),
    );
  const headRemedy = head === undefined ? undefined : applyRules(headRules, faults, code, head);
  if (head !== undefined && headRemedy !== undefined && code.slice(head, offset).includes('\n')) {
    const text = /^\w+|^\S+/.exec(code.slice(head, head + 30))?.[0];
    return new InputError(error.code, `unexpected \`${text}\`: ${headRemedy}`, placeAt(head));
  }
  const remedy = headRemedy ?? applyRules(expressionRules, faults, code, offset);
  const problem = error.message.replace(': add parentheses', '');
  return remedy === undefined ? error : new InputError(error.code, `${problem}: ${remedy}`, error.place);
}

function applyRules(
  rules: readonly Rule[],
  faults: readonly Fault[],
  code: string,
  offset: number,
): string | undefined {
  const context = `${code.slice(Math.max(0, offset - reach), offset)}‸${code.slice(offset, offset + reach)}`;
  for (const [pattern, remedy, ...needed] of rules) {
    if (needed.length > 0 && !needed.some((fault) => faults.includes(fault))) continue;
    const match = pattern.exec(context);
    if (match !== null) return remedy.replaceAll(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? '');
  }
  return undefined;
}

/** The first piece of another language, from the line of the token before `from` to the line of `to`. */
function firstForeign(code: string, from: number, to: number): ForeignToken | undefined {
  // The text of a block comment can look like any other mistake.
  const comment = code.slice(0, to + 2).indexOf('/*');
  if (comment >= 0) return { offset: comment, text: '/*', remedy: forms.comment };
  const start = code.slice(0, from).trimEnd().lastIndexOf('\n') + 1;
  const lines = code.slice(start, `${code}\n`.indexOf('\n', to));
  if (lines.replaceAll(/\s/g, '').length > reach || /-{4}\s*MODULE.*\s*$/.test(lines)) return undefined;
  const tokens: ForeignToken[] = [];
  const find = (pattern: RegExp, remedyOf: (text: string) => string | undefined): void => {
    for (const { 0: text, index } of lines.matchAll(new RegExp(pattern, 'gm'))) {
      const remedy = remedyOf(text);
      if (remedy !== undefined) tokens.push({ offset: start + index, text, remedy });
    }
  };
  for (const [pattern, remedy] of foreignSyntax) find(pattern, () => remedy);
  find(
    /(?<![WS]F_\S*|\.|>\w*)\.[a-z]\w*(?=\()/,
    (text) =>
      `there are no methods: ${foreignMembers.get(text.slice(1).toLowerCase()) ?? `call an operator as \`Name(value)\`, or ${forms.except}`}`,
  );
  find(/(?<![\w\\.!])[A-Za-z]\w*|([&|/+*?.-])\1+|(?<!:):=|&/, (text) => {
    const remedy =
      foreignKeywords.get(text) ??
      (keywordInLowerCase.test(text) && text !== text.toUpperCase()
        ? `write \`${text.toUpperCase()}\``
        : undefined);
    return remedy === undefined || mayBeDeclared(text, code) ? undefined : remedy;
  });
  return tokens.toSorted((a, b) => a.offset - b.offset)[0];
}

const keywordInLowerCase =
  /^(?:extends|variables?|constants?|unchanged|except|choose|domain|subset|assume)$/i;

/** Whether the module might give a word or a symbol a meaning. In doubt it does, because a wrong remedy is worse than none. */
function mayBeDeclared(text: string, code: string): boolean {
  const imported = [...code.matchAll(/\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)/g)].flatMap(
    ([, names = '']) => names.split(/\s*,\s*/),
  );
  if (imported.some((name) => !standardModules.has(name))) return true;
  const symbol = RegExp.escape(text);
  const declaration = /^\w/.test(text)
    ? String.raw`\b${text}\s*(?:(?:\([\w\s,()]*\)|\[[^\]\n]*\])\s*)?(?:==|≜)|\b${text}\s*(?:[,):∈↦]|\|->|\\in\b|>>|\(_)|(?:,|MODULE|NEW|VARIABLES?|CONSTANTS?)\s*${text}\b`
    : String.raw`(?:^|LET|LOCAL)[ \t]*\w+ *${symbol} *\w+\s*(?:==|≜)|\b_ *${symbol} *_`;
  return new RegExp(declaration, 'm').test(code);
}
