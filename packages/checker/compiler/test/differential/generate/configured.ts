import { expression } from './expression.js';
import { leaf } from './leaf.js';
import { integer, modelValue, scalars, string, type Type } from './type.js';
import { newName, oneIn, type Term, type Writer, withTerms } from './writer.js';

/** Constants and definitions that the cfg file sets or overrides. */
export interface CfgOverrides {
  readonly units: readonly string[];
  readonly cfg: readonly string[];
  /** The names that expressions may use. */
  readonly terms: readonly Term[];
}

const noOverrides: CfgOverrides = { units: [], cfg: [], terms: [] };

/**
 * A random selection of: a constant with a value or a definition, a constant operator, and definitions that are
 * overridden.
 */
export function cfgOverrides(writer: Writer, number: number): CfgOverrides {
  const selected = forms.flatMap((form) => (oneIn(writer, 4) ? [form(writer, number)] : []));
  return selected.reduce(
    (all, part) => ({
      units: [...all.units, ...part.units],
      cfg: [...all.cfg, ...part.cfg],
      terms: [...all.terms, ...part.terms],
    }),
    noOverrides,
  );
}

const forms: readonly ((writer: Writer, number: number) => CfgOverrides)[] = [
  (writer, number) => {
    const [value, type] = writer.random.pick(configValues);
    const name = `C_${number}`;
    return {
      units: [`CONSTANT ${name}`],
      cfg: [`CONSTANT ${name} = ${value}`],
      terms: [{ text: name, type }],
    };
  },
  (writer, number) => {
    const [name, replacement, type] = [`D_${number}`, `DInstead_${number}`, writer.random.pick(scalars)];
    return {
      units: [`CONSTANT ${name}`, `${replacement} == ${constant(writer, type)}`],
      cfg: [`CONSTANT ${name} <- ${replacement}`],
      terms: [{ text: name, type }],
    };
  },
  (writer, number) => operator(writer, { name: `F_${number}`, isConstant: true }),
  (writer, number) => operator(writer, { name: `G_${number}`, isConstant: false }),
  (writer, number) => {
    const [value, type] = writer.random.pick(configValues);
    const name = `E_${number}`;
    return {
      units: [`${name} == ${leaf({ ...writer, depth: 0 }, type, expression)}`],
      cfg: [`CONSTANT ${name} = ${value}`],
      terms: [{ text: name, type }],
    };
  },
];

/** Values that a cfg file can contain, with their types. */
const configValues: readonly (readonly [string, Type])[] = [
  ['2', integer],
  ['5', integer],
  ['"s2"', string],
  ['m2', modelValue],
  ['{m1, m3}', { kind: 'set', of: modelValue }],
  ['{1, 3}', { kind: 'set', of: integer }],
];

/** An overridden unary operator: a constant or a definition. */
function operator(
  writer: Writer,
  { name, isConstant }: { readonly name: string; readonly isConstant: boolean },
): CfgOverrides {
  const [from, to] = [writer.random.pick(scalars), writer.random.pick(scalars)];
  const parameter = newName(writer);
  const body = (): string => constant(withTerms(writer, { text: parameter, type: from }), to);
  const [replacement, argument] = [name.replace('_', 'Instead_'), constant(writer, from)];
  return {
    units: [
      isConstant ? `CONSTANT ${name}(_)` : `${name}(${parameter}) == ${body()}`,
      `${replacement}(${parameter}) == ${body()}`,
    ],
    cfg: [`CONSTANT ${name} <- ${replacement}`],
    terms: [{ text: `${name}(${argument})`, type: to }],
  };
}

function constant(writer: Writer, type: Type): string {
  return expression({ ...writer, depth: 1 }, type);
}
