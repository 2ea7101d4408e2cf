import type { Variable } from './action.js';
import { termsFor } from './domain.js';
import { expression } from './expression.js';
import { type Declaration, innerModule } from './inner-module.js';
import { leaf } from './leaf.js';
import type { ActionUse } from './next.js';
import { scalars, type Type } from './type.js';
import { newName, oneIn, someType, type Term, type Writer } from './writer.js';

/** An INSTANCE with its modules, and the terms that the root module may use. */
export interface GeneratedInstance {
  readonly modules: { readonly [name: string]: string };
  readonly units: readonly string[];
  readonly cfg: readonly string[];
  readonly stateTerms: readonly Term[];
  readonly stepTerms: readonly Term[];
  /** An action that assigns every variable. */
  readonly action: ActionUse | undefined;
}

interface Root {
  readonly number: number;
  readonly variables: readonly Variable[];
}

/**
 * An INSTANCE in a random form: named, parameterized or unnamed; LOCAL or not; with explicit or implicit substitutions.
 * Its module instantiates another.
 */
export function generateInstance(writer: Writer, root: Root): GeneratedInstance {
  const { number } = root;
  const form = writer.random.pick(['named', 'named', 'parameterised', 'unnamed'] as const);
  const parameter = form === 'parameterised' ? newName(writer, 'w') : undefined;
  const type = writer.random.pick(scalars);
  const hasAction = oneIn(writer, 2);
  const isImplicit = hasAction && oneIn(writer, 3);
  const constant: Declaration = {
    name: 'kk',
    replacement: parameter ?? expression({ ...writer, terms: [], depth: 1 }, type),
    termsOf: (name) => [{ text: name, type }],
  };
  const declared = hasAction
    ? variableSubstitutions(writer, root, isImplicit)
    : expressionSubstitutions(writer);
  const inner = innerModule(writer, { number, constant, declared, hasAction });
  const substituted = [constant, ...(isImplicit ? [] : declared)];
  const substitutions = substituted.map(({ name, replacement }) => `${name} <- ${replacement}`).join(', ');
  const local = oneIn(writer, 4) ? 'LOCAL ' : '';
  const name = form === 'unnamed' ? '' : `J_${number}${parameter === undefined ? '' : `(${parameter})`} == `;
  const argument = leaf({ ...writer, depth: 0, terms: [] }, type, expression);
  const prefix = form === 'unnamed' ? '' : `J_${number}${parameter === undefined ? '' : `(${argument})`}!`;
  // If the INSTANCE has a parameter, TLC 2.18 fails on reaching the override.
  const { units, cfg } =
    parameter === undefined ? definitionOverride(writer, number, inner.termType) : { units: [], cfg: [] };
  return {
    modules: inner.modules,
    units: [`${local}${name}INSTANCE I_${number} WITH ${substitutions}`, ...units],
    cfg,
    stateTerms: inner.stateTerms(prefix),
    stepTerms: inner.stepTerms(prefix),
    action: hasAction
      ? {
          ...inner.action,
          name: `${prefix}Act_${number}`,
          viaInstance: {
            label: `${form === 'unnamed' ? '' : `J_${number}!`}Act_${number}`,
            operands: parameter === undefined ? [] : [argument],
          },
        }
      : undefined,
  };
}

/** Substitutes the root's variables for the module's: by name if `isImplicit`, otherwise in rotated order. */
function variableSubstitutions(
  writer: Writer,
  { variables }: Root,
  isImplicit: boolean,
): readonly Declaration[] {
  const shift = isImplicit ? 0 : 1 + writer.random.below(2);
  return variables.map((_, index) => {
    const { name: replacement, domain } = variables[(index + shift) % variables.length] as Variable;
    const name = isImplicit ? replacement : `v${'abc'[index] ?? ''}`;
    return {
      name,
      replacement,
      termsOf: (text) => termsFor(text, domain),
      variable: { name, domain },
    };
  });
}

/** Substitutes expressions for variables. */
function expressionSubstitutions(writer: Writer): readonly Declaration[] {
  return ['va', 'vb'].map((name) => {
    const type = someType({ ...writer, depth: 1 });
    return {
      name,
      replacement: expression({ ...writer, depth: 1 }, type),
      termsOf: (text) => [{ text, type }],
    };
  });
}

/** Sometimes adds a cfg override that replaces a definition of the instantiated module with one of the root module. */
function definitionOverride(
  writer: Writer,
  number: number,
  termType: Type,
): { readonly units: readonly string[]; readonly cfg: readonly string[] } {
  if (!oneIn(writer, 4)) return { units: [], cfg: [] };
  const replacement = `TermInstead_${number}`;
  return {
    units: [`${replacement} == ${expression({ ...writer, terms: [], depth: 1 }, termType)}`],
    cfg: [`CONSTANT Term_${number} <- [I_${number}] ${replacement}`],
  };
}
