// Remedies for names that a module or its cfg file lacks.
import { closestMatch } from '@synod/tla/internal';
import { type Application, type Module, parsedRange } from '../parse/syntax.js';
import { standardOperators } from '../resolve/standard-modules.js';
import { foreignKeywords, foreignMembers, foreignNames, forms } from './foreign.js';

const letters = (text: string): string => text.toLowerCase().split('').toSorted().join('');

/** Whether a word is a name without one of its inner letters, as `Mx` is for `Max`. */
function lacksLetter(word: string, name: string): boolean {
  return name
    .split('')
    .slice(1, -1)
    .some((_, i) => name.slice(0, i + 1) + name.slice(i + 2) === word);
}

/** The name that a word is probably a misspelling of. Short names are all close to each other, so they must differ less. */
export function similarName(word: string, names: Iterable<string>): string | undefined {
  const isCandidate = (name: string): boolean =>
    letters(name) === letters(word) ||
    lacksLetter(word, name) ||
    lacksLetter(name, word) ||
    (name.length + word.length > 7 && name[0]?.toLowerCase() === word[0]?.toLowerCase());
  return closestMatch(word, [...names].filter(isCandidate));
}

/** What to write for an undefined name, or undefined if it only lacks an EXTENDS. */
export function undefinedNameRemedy(
  { name, span, arguments: operands }: Application,
  inScope: readonly string[],
  { code }: Module,
): string | undefined {
  const foreign = foreignNames.get(name) ?? (operands.length > 0 ? foreignKeywords.get(name) : undefined);
  if (foreign !== undefined || standardOperators.has(name) || /^\W/.test(name)) return foreign;
  if (/^\d/.test(name)) return 'write a number with decimal digits only';
  const before = span.sourceLine?.slice(0, span.column - 1) ?? '';
  const after = span.sourceLine?.slice(span.endColumn - 1) ?? '';
  if (before.endsWith('\\') && !before.endsWith('/\\')) return forms.operators;
  const { line, column } = parsedRange(span);
  const preceding = [...code.slice(0, line - 1), code[line - 1]?.slice(0, column - 1)].join('\n');
  const definition = preceding.split(/^(?=\w)/m).at(-1) as string;
  if (/^\w+$/.test(name) && new RegExp(String.raw`\\[AE] +${name} +\\in|LET\s+${name}\b`).test(definition))
    return 'it is bound only in the body after its `:` or `IN`. Indent this line further than the bullet of that quantifier or LET, or nest the quantifiers';
  const similar = similarName(name, [
    ...inScope,
    ...(operands.length > 0 ? ['Len', 'Append', 'Head', 'Tail', 'Cardinality', 'UNCHANGED', 'DOMAIN'] : []),
  ]);
  const member = operands.length > 0 ? foreignMembers.get(name.toLowerCase()) : undefined;
  if (similar !== undefined && (member === undefined || similar.toLowerCase() === name.toLowerCase()))
    return `did you mean ${similar}?`;
  if (operands.length > 0)
    return member ?? `define \`${name}(…) == …\` above its first use, or add its module to EXTENDS`;
  if (/^\s*=>/.test(after) && /(?:,|==)\s*$/.test(before))
    return `\`=>\` means "implies". For an arrow function, pass \`LAMBDA ${name} : …\`, or ${forms.definition}`;
  if (before.endsWith('[') && /^\s*->/.test(after)) return `define that set, or ${forms.record}`;
  if (before.endsWith('{') && /^\s*\\in\b/.test(after)) return `write a filter as \`{${name} \\in S : P}\``;
  if (after.startsWith("'")) return 'add it to VARIABLES';
  if (name === 'vars') return 'define it as the tuple of all variables, as in `vars == <<x, y>>`';
  return `declare it under VARIABLES or CONSTANTS, define it, or bind it with \`\\E ${name} \\in S :\`. For a string, write "${name}"`;
}

const standardParameters: ReadonlyMap<string, string> = new Map([
  ['Append', 'sequence, element'],
  ['SelectSeq', 'sequence, LAMBDA x : P'],
  ['Assert', 'condition, "message"'],
  ['Print', 'message, result'],
]);

/** The end of the message for a call with the wrong number of arguments. */
export function arityRemedy(
  { name, arguments: operands }: Application,
  arity: number,
  parameters: readonly string[] = [],
): string {
  if (/^\W/.test(name)) return operands.length === 0 ? ': an operand is missing' : '';
  if (arity === 0) return `: to index a sequence or a function, write \`${name}[…]\``;
  if (name === 'SubSeq') return `: ${foreignMembers.get('slice')}`;
  if (operands.length > 0) {
    const formals =
      parameters.length === arity
        ? parameters.join(', ')
        : (standardParameters.get(name) ?? Array.from({ length: arity }, () => '…').join(', '));
    return `: call it as \`${name}(${formals})\``;
  }
  if (standardOperators.has(name)) return `: call it as \`${name}(…)\``;
  return `: call it as \`${name}(…)\`. To try every argument, put \`\\E x \\in S :\` before the call`;
}

/** What to do about a name in the cfg file that is not a definition. */
export function configNameRemedy(name: string, defined: readonly string[], root: string): string {
  const similar = similarName(name, [
    ...defined,
    'INVARIANT',
    'PROPERTY',
    'CONSTANT',
    'CONSTRAINT',
    'CHECK_DEADLOCK',
  ]);
  if (similar !== undefined && (name !== 'Spec' || /spec/i.test(similar))) return `did you mean ${similar}?`;
  const body = name === 'Spec' ? 'Init /\\ [][Next]_vars' : '…';
  const example = name === root && defined.includes('Spec') ? ', such as Spec' : '';
  return `name another definition${example}, or add \`${name} == ${body}\` above the module's \`====\``;
}

/** Whether some line applies a set operator to the name itself. In `x \in N..M` and `x \in N[i]`, none does. */
function isUsedAsSet(name: string, code: readonly string[]): boolean {
  const before = String.raw`(?:\\(?:in|notin|subseteq|cup|union|cap|X)|SUBSET|(?<!\|)->|\b(?:Cardinality|Seq|Permutations)\s*\()\s*${name}\b(?!\s*[.[*+-])`;
  const after = String.raw`\[\s*${name}\s*->|\b${name}\s*\\(?:subseteq|cup|union|cap|X)\b`;
  const use = new RegExp(`${before}|${after}`);
  // The arrow of a CASE arm leads to any value.
  return code.some((line) => use.test(/CASE|\[\]|OTHER/.test(line) ? line.replaceAll('->', '') : line));
}

/** A cfg file to start from, on one line, which a cfg file allows. */
export function starterConfig(modules: ReadonlyMap<string, Module>, root: string): string {
  const extended = new Set([modules.get(root)]);
  for (const module of extended)
    for (const { name } of module?.extends ?? []) extended.add(modules.get(name));
  const units = [...extended].flatMap((module) => module?.units ?? []);
  const defined = units.flatMap((unit) =>
    unit.type === 'definition' && unit.parameters.length === 0 ? [unit.name] : [],
  );
  const named = (usual: string): string => similarName(usual, defined) ?? usual;
  const code = [...extended].flatMap((module) => module?.code ?? []);
  const valueOf = (name: string): string =>
    isUsedAsSet(name, code) ? `{${name.toLowerCase()}1, ${name.toLowerCase()}2}` : '3';
  return [
    ...units
      .flatMap((unit) => (unit.type === 'constants' ? unit.names : []))
      .map(({ name, arity }) => `CONSTANT ${name} ${arity === 0 ? `= ${valueOf(name)}` : '<- Operator'}`),
    defined.includes('Spec') ? 'SPECIFICATION Spec' : `INIT ${named('Init')} NEXT ${named('Next')}`,
    ...defined
      .filter((name) => /^(?:TypeOK|Safe|Safety)$|Inv(?:ariant)?$/.test(name))
      .map((name) => `INVARIANT ${name}`),
  ].join(' ');
}
