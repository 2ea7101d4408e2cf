// Remedies for values of the wrong type. Each is the end of a message, and is empty if there is no likely remedy.
import type { Span } from '../parse/syntax.js';
import { kindName, show } from '../values/format.js';
import { isFunction, type Value } from '../values/types.js';
import { foreignMembers, forms } from './foreign.js';
import { similarName } from './names.js';

/** Patterns for "what was expected, the operator, and the types found". `$` in a remedy stands for the value. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^integer \+ set/, 'add to a set with `S \\cup {x}`'],
  [/^integer - set/, 'remove from a set with `S \\ {x}`'],
  [/^integer \+ sequence/, 'extend a sequence with `Append(s, x)` or `s \\o t`'],
  [
    /^integer \+ string/,
    'join strings with `\\o`, and convert a number with `ToString(n)` of the module TLC. To add, write numbers without quotes',
  ],
  [/^integer .* string/, 'write numbers without quotes. Strings can only be compared with `=` and `#`'],
  [/^integer .* set|^sequence Len set/, 'the size of a set is `Cardinality(S)`, from FiniteSets'],
  [/^integer .* sequence|^set Cardinality sequence/, 'the length of a sequence is `Len(s)`'],
  [/^integer .* boolean/, 'convert a Boolean with `IF b THEN 1 ELSE 0`'],
  [/^integer .* function/, 'select one of its values, as in `f[key]` or `r.field`'],
  [
    /^integer .* model value/,
    'a bare word in the cfg file is a model value, which allows only `=` and `#`: write numbers there, or exclude it with a guard',
  ],
  [/^set \[a : S\]/, `\`[a : S]\` is a set of records. For one record, write \`[a |-> $]\``],
  [
    /^set \[S -> T\]/,
    'S and T are sets, such as `1..3` or `{"a", "b"}`. For one function whose values are all $, write `[x \\in S |-> $]`',
  ],
  [
    /^set \\ sequence/,
    'shorten a sequence with `Tail(s)` or `SelectSeq(s, LAMBDA x : P)`, or write a set in braces, as in `{x}`',
  ],
  [
    /^set \\(?:cup|cap) sequence/,
    'extend a sequence with `Append(s, x)`, or write a set in braces, as in `{x}`',
  ],
  [
    /^set .* model value/,
    'put one element in braces, as in `{x}`. If a constant should be a set, write `Name = {a, b}` in the cfg file',
  ],
  [/^set \\(?:cup|cap|subseteq)? /, 'the set of that one element is `{$}`'],
  [
    /^set .* function/,
    'its keys are `DOMAIN f`, and its values `{f[k] : k \\in DOMAIN f}`. A set of records is `[a : S]`, and a set of functions `[S -> T]`',
  ],
  [/^set .* sequence/, 'its indices are `DOMAIN s`, and its elements are `{s[i] : i \\in DOMAIN s}`'],
  [
    /^set .* integer/,
    'write a range such as `1..$`, or a set such as `{$}`. If a constant should be a set, write `Name = {a, b}` in the cfg file',
  ],
  [/^sequence .* set/, 'write a sequence as `<<>>` or `<<1, 2>>`, or add to a set with `S \\cup {x}`'],
  [
    /^sequence \\o string/,
    'wrap an element as `<<$>>`, or convert a value to a string with `ToString(x)` of the module TLC',
  ],
  [/^sequence \\o /, 'the sequence of that one element is `<<$>>`'],
  [/^sequence Append function/, 'the sequence comes first, as in `Append(s, x)`, and has the domain `1..n`'],
  [
    /^sequence .* function/,
    'a sequence has the domain `1..n`. The size of another function is `Cardinality(DOMAIN f)`',
  ],
  [/^sequence Append/, 'the sequence comes first, as in `Append(s, x)`'],
  [
    /^function .* set/,
    `a set has no indices. Pick an element with \`CHOOSE x \\in S : P\`, or ${forms.collection}`,
  ],
  [/^function .* string/, 'take characters with `SubSeq(text, i, i)`'],
  [/^boolean .* set/, 'braces make a set, so group with parentheses. To test a set, write `S # {}`'],
  [
    /^boolean .* (?:model value|string)/,
    'write `TRUE` or `FALSE`, in capitals and without quotes, or a whole comparison such as `x = $`',
  ],
  [/^boolean /, "write a comparison, such as `x # 0`, `x >= 1` or `s # <<>>`, or in an action `x' = …`"],
  [/^equal (?:set sequence|sequence set)/, '`{}` and `{1}` are sets, while `<<>>` and `<<1>>` are sequences'],
  [
    /^equal (?:set \w+|\w+ set)$/,
    'test membership with `\\in` and inclusion with `\\subseteq`, and write a range without braces',
  ],
  [
    /^equal /,
    'TLA+ does not convert values, so use one type on both sides. For "no value", use a model value',
  ],
  [/^set /, 'write a set in braces, as in `{$}`, or compare with one value by `=`'],
  [/^sequence /, 'write a sequence as `<<>>` or `<<$>>`, also where it gets its value'],
  [
    /^function /,
    'use it without an index, or make it a function, as in `[k \\in Keys |-> $]`, and change that with EXCEPT',
  ],
];

function typeOf(value: Value): string {
  return isFunction(value) && value.shape.kind === 'tuple' ? 'sequence' : kindName(value);
}

export function typeRemedy(
  expected: 'integer' | 'boolean' | 'set' | 'sequence' | 'function' | 'equal',
  operator: string,
  value: Value,
): string {
  const situation = `${expected} ${operator} ${typeOf(value)}`;
  const remedy = remedies.find(([pattern]) => pattern.test(situation))?.[1];
  return remedy === undefined ? '' : `: ${remedy.replaceAll('$', () => show(value))}`;
}

export function comparisonRemedy(left: Value, right: Value): string {
  return typeRemedy('equal', typeOf(left), right).replace(':', ';');
}

export function infiniteSetRemedy({ sourceLine = '' }: Span): string {
  const isType = /\|->\s*(?:Nat|Int|STRING|Seq)\b/.test(sourceLine);
  return isType
    ? ': a set of records is `[a : S]`, and a set of functions `[S -> T]`'
    : ': use a finite set, such as `0..9`';
}

export function domainRemedy(f: Value, argument: Value): string {
  if (typeOf(f) === 'sequence' && typeOf(argument) === 'set') return `: ${foreignMembers.get('slice')}`;
  if (typeOf(f) !== 'sequence' || typeof argument !== 'number')
    return ': test the key with `k \\in DOMAIN f`, or give every key a value, as in `[k \\in Keys |-> 0]`';
  return ': the indices of a sequence start at 1 and end at `Len(s)`';
}

/** For an EXCEPT whose key is outside the domain. */
export function updateRemedy(f: Value, key: Value): string {
  if (typeOf(f) === 'sequence') return key === 0 ? domainRemedy(f, key) : '';
  const field = typeOf(key) === 'string' ? '`!.k` means the key "k", and `![k]` the value of k; ' : '';
  return `: ${field}add a key with \`(k :> value) @@ f\` of the module TLC`;
}

export function fieldRemedy(record: Value, name: string): string {
  const type = typeOf(record);
  if (type === 'function' && isFunction(record)) {
    const similar = similarName(
      name,
      record.shape.domain.map((key) => show(key).replaceAll('"', '')),
    );
    if (similar === name)
      return `: its key ${name} is not the string "${name}". For strings as keys, write them in quotes, also in the cfg file`;
    if (similar !== undefined) return `: did you mean ${similar}?`;
    return `: use one of its fields, add that field, or, if ${name} stands for a key, write \`f[${name}]\``;
  }
  const byType: Readonly<Record<string, string>> = {
    set: `this is a set; ${forms.record}`,
    sequence: `this is a sequence, so select an element first, as in \`s[1].${name}\` or \`s[Len(s)].${name}\``,
  };
  const remedy =
    foreignMembers.get(name) ??
    byType[type] ??
    `only a record has fields. Remove \`.${name}\`, or make the value a record, as in \`[${name} |-> …]\``;
  return `: ${remedy}`;
}
