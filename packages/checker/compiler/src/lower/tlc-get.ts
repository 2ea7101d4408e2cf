import { type Config, InputError } from '@synod/tla';
import { contains, type StaticAnalysis, strictOperands } from '../ir/analysis.js';
import type { Definition, Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { unsupportedAt } from '../parse/errors.js';
import type { Modules } from '../resolve/load-modules.js';
import { declaredBy } from '../resolve/override.js';

/** The keys of `TLCGet` that have a value only once the search has started. */
const searchCounters: readonly string[] = ['distinct', 'generated', 'diameter', 'queue'];

/** Whether a formula is `TLCGet(key)` for one of these keys. */
export function isTlcGet(formula: Formula, keys: readonly string[]): boolean {
  const [key] = formula.op === 'builtin' && formula.name === 'TLCGet' ? formula.arguments : [];
  return key?.op === 'constant' && typeof key.value === 'string' && keys.includes(key.value);
}

/** Whether a formula reads `TLCGet(key)`, directly or through definitions. */
export function readsTlcGet(formula: Formula, key: string): boolean {
  return contains(formula, (part) => isTlcGet(part, [key]));
}

/** @throws InputError `tla-level` if the cfg file replaces a constant with an operator that reads a search counter */
export function rejectChangingConstants(lowered: Lowered, modules: Modules, config: Config): void {
  const declared = declaredBy(modules.get(lowered.name), modules);
  for (const { constant, operator, place } of config.substitutions) {
    if (!declared.includes(constant)) continue;
    // After substitution, both names refer to one definition, which is listed under the name that was declared first.
    const body = bodyNamed(operator, lowered) ?? bodyNamed(constant, lowered);
    const read = body && findUnconditionalTlcGet(body, searchCounters, lowered.lowering.facts);
    if (read === undefined) continue;
    const message = `${operator} cannot replace the constant ${constant}, because \`${read.span.text}\` changes during the search`;
    throw new InputError('tla-level', message, place);
  }
}

/**
 * Rejects temporal properties and postconditions that depend on a `TLCGet` value that is unavailable when they are evaluated.
 * Call it before the search, so that the error is not reported only at the end.
 *
 * @throws InputError `tla-unsupported`
 */
export function rejectUnavailableStatistics(lowered: Lowered, { postconditions = [] }: Config): void {
  const { facts: analysis } = lowered.lowering;
  for (const { name, temporal } of lowered.properties) {
    // A property that reads `TLCGet("queue")` is checked during the search.
    if (temporal.some((part) => readsTlcGet(part, 'queue'))) continue;
    for (const part of temporal) {
      const read = findUnconditionalTlcGet(
        part,
        [...searchCounters, 'level', 'duration', 'stats'],
        analysis,
        true,
      );
      if (read) throw unsupportedAt(`\`${read.span.text}\` in the temporal property ${name}`, read.span);
    }
  }
  const [reason] = lowered.uncounted;
  if (reason === undefined) return;
  for (const name of postconditions) {
    const body = bodyNamed(name, lowered);
    const read = body && findUnconditionalTlcGet(body, ['generated'], analysis, true);
    if (read === undefined) continue;
    const construct = `\`${read.span.text}\` in POSTCONDITION ${name}, for a model whose generated states cannot be counted (${reason}),`;
    throw unsupportedAt(construct, read.span);
  }
}

/** The body of a definition without parameters. Undefined if lowering fails; the error is reported where the definition is used. */
export function bodyNamed(name: string, { operators }: Lowered): Formula | undefined {
  const operator = operators.get(name);
  try {
    return operator?.formals.length === 0 ? operator.definition().body : undefined;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/**
 * Finds a `TLCGet` of one of the keys that every evaluation of a formula reaches.
 *
 * @param mustHold considers only evaluations that yield TRUE, which reach every conjunct
 */
function findUnconditionalTlcGet(
  root: Formula,
  keys: readonly string[],
  analysis: StaticAnalysis,
  mustHold: boolean = false,
): Formula | undefined {
  const visited = { holding: new Set<Definition>(), evaluated: new Set<Definition>() };
  const find = (formula: Formula, holds: boolean): readonly Formula[] => {
    if (isTlcGet(formula, keys)) return [formula];
    if (formula.op === 'and' && holds) return formula.items.flatMap((item) => find(item, true));
    if (formula.op === 'always' || formula.op === 'eventually') return find(formula.of, holds);
    if (formula.op === 'let') return find(formula.body, holds);
    if (formula.op !== 'call') return strictOperands(formula).flatMap((part) => find(part, false));
    const { definition } = formula;
    const evaluated = analysis.strictDependencies(definition.body);
    const inArguments = definition.parameters.flatMap((parameter, index) =>
      evaluated.has(parameter) ? find(formula.arguments[index] as Formula, false) : [],
    );
    const seen = holds ? visited.holding : visited.evaluated;
    if (seen.has(definition)) return inArguments;
    seen.add(definition);
    return [...inArguments, ...find(definition.body, holds)];
  };
  return find(root, mustHold)[0];
}
