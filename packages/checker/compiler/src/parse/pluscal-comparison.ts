// Compares a module's PlusCal translation with the one that the official translator generates from its algorithm.
import { InputError } from '@synod/tla';
import { parseModule } from './module.js';
import {
  findAlgorithm,
  isEdited,
  keepEditAdvice,
  staleStatus,
  statusWithoutTranslator,
  type Translation,
} from './pluscal.js';
import type { Expression, Module, TranslationStatus } from './syntax.js';

/** The definitions that command-line options such as `-wf` and `-noDoneDisjunct` change. Modules do not record those. */
const optionDependent = new Set(['Spec', 'Terminating', 'Termination']);

/** @param output the text of the module after running the translator */
export async function compareTranslations(module: Module, output: string): Promise<TranslationStatus> {
  let fresh: Module;
  try {
    fresh = await parseModule(output, module.file);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return statusOfRejected(module, `its output is invalid: ${error.message}`);
  }
  const [actual, expected] = [translationOf(module), translationOf(fresh)];
  const [left, right] = [canonicalUnits(module, actual), canonicalUnits(fresh, expected)];
  const differing = [...new Set([...left.keys(), ...right.keys()])].filter(
    (name) => left.get(name) !== right.get(name),
  );
  if (differing.length === 0) return { type: 'current' };
  const names = `${differing.slice(0, 3).join(', ')}${differing.length > 3 ? ', …' : ''}`;
  const difference = `the translator's output differs in ${names}`;
  if (isEdited(actual)) return staleStatus(module, 'translation', difference);
  if (differing.every((name) => optionDependent.has(name))) {
    const reason = `${difference}: either the algorithm's fairness has changed, or it was translated with options that the module does not record. Translate it again, or add a "PlusCal options (…)" comment`;
    return { type: 'differs', reason };
  }
  // The algorithm's checksum also varies between translators, so it counts only together with a difference.
  const hasChanged = actual.pcalChecksum !== undefined && actual.pcalChecksum !== expected.pcalChecksum;
  if (hasChanged || actual.tlaChecksum !== undefined) return staleStatus(module, 'algorithm', difference);
  const reason = `the PlusCal algorithm in ${module.name} and its translation do not match: ${difference}. If the translation is stale, translate it again with "synod translate". ${keepEditAdvice}`;
  return { type: 'stale', reason };
}

/** The status of a module whose algorithm the translator cannot translate. */
export function statusOfRejected(module: Module, error: string): TranslationStatus {
  const algorithm = findAlgorithm(module);
  const reason = `the translator rejects the algorithm (${error})`;
  // Later translators also accept Unicode.
  if (algorithm === undefined || !/^\p{ASCII}*$/u.test(algorithm.code))
    return statusWithoutTranslator(module, reason) as TranslationStatus;
  if (algorithm.translation?.tlaChecksum !== undefined) return staleStatus(module, 'algorithm', reason);
  return {
    type: 'stale',
    reason: `${reason}, so the translation in ${module.name} may be stale. ${keepEditAdvice}`,
  };
}

function translationOf(module: Module): Translation {
  return findAlgorithm(module)?.translation ?? { text: '', beginLine: 0, endLine: 0 };
}

/** The declarations and definitions of a translation by name, in a form that all versions of the translator share. */
function canonicalUnits({ units }: Module, { beginLine, endLine }: Translation): ReadonlyMap<string, string> {
  const result = new Map<string, string>();
  const append = (name: string, parts: readonly string[]): void =>
    void result.set(name, [...(result.get(name)?.split('\n') ?? []), ...parts].toSorted().join('\n'));
  for (const unit of units.filter(({ span }) => beginLine < span.line && span.line < endLine)) {
    if (unit.type === 'variables' || unit.type === 'constants')
      append(
        unit.type.toUpperCase(),
        unit.names.map(({ name }) => name),
      );
    else if (unit.type !== 'definition') append(unit.name ?? unit.type.toUpperCase(), [canonical(unit)]);
    else if (unit.name === 'vars' && unit.body.type === 'tuple')
      append('vars', unit.body.elements.map(canonical));
    else if (unit.name === 'Next') {
      // Before 2019, the translator wrote the body of Terminating in Next.
      const terminating = result.get('Terminating');
      result.delete('Terminating');
      for (const item of disjuncts(unit.body)) {
        if (nameOf(item) === 'Terminating') append('Terminating', [terminating ?? '']);
        else append(/UNCHANGED vars\b/.test(item.span.text) ? 'Terminating' : 'Next', [canonical(item)]);
      }
    } else append(unit.name, [`${unit.parameters.map(canonical).join()}${canonical(unit.body)}`]);
  }
  return result;
}

function disjuncts(expression: Expression): readonly Expression[] {
  return expression.type === 'disjunction' ? expression.items.flatMap(disjuncts) : [expression];
}

/** Serialises a syntax tree without its layout, and without the source positions in the messages of assertions. */
function canonical(node: unknown): string {
  if (typeof node === 'string')
    return JSON.stringify(node.replace(/^Failure of assertion at line \d+, column \d+.*/, 'assertion'));
  if (typeof node !== 'object' || node === null) return String(node);
  if (Array.isArray(node)) return `[${node.map(canonical).join()}]`;
  const expression = node as Expression;
  if (expression.type === 'conjunction' || unchangedVariables(expression) !== undefined) {
    // The translator writes `x' = x` or `UNCHANGED x` depending on the line width, and its versions order variables differently.
    const items = conjuncts(expression);
    const unchanged = items.flatMap((item) => unchangedVariables(item) ?? []).toSorted();
    const others = items.filter((item) => unchangedVariables(item) === undefined);
    return others.length === 1 && unchanged.length === 0
      ? canonical(others[0])
      : `and(${canonical(others)}${canonical(unchanged)})`;
  }
  if (expression.type === 'opaque' && (expression.fairness ?? expression.quantified) === undefined)
    return JSON.stringify(expression.span.text.replaceAll(/\s+/g, ' '));
  const fields = Object.entries(node).filter(([key]) => !['span', 'bulleted', 'documentation'].includes(key));
  return `{${fields.map(([key, value]) => `${key}:${canonical(value)}`).join()}}`;
}

function conjuncts(expression: Expression): readonly Expression[] {
  return expression.type === 'conjunction' ? expression.items.flatMap(conjuncts) : [expression];
}

/** The variables of `UNCHANGED x`, `UNCHANGED <<x, y>>` or `x' = x`. Undefined for any other expression. */
function unchangedVariables(expression: Expression): readonly string[] | undefined {
  if (expression.type !== 'apply') return undefined;
  const [first, second] = expression.arguments;
  if (expression.name === 'UNCHANGED' && first !== undefined) {
    const names = (first.type === 'tuple' ? first.elements : [first]).map(nameOf);
    return names.every((name) => name !== undefined) ? names : undefined;
  }
  const name = nameOf(second);
  const isPrimed = first?.type === 'apply' && first.name === "'" && nameOf(first.arguments[0]) === name;
  return expression.name === '=' && isPrimed && name !== undefined ? [name] : undefined;
}

function nameOf(expression: Expression | undefined): string | undefined {
  const isName = expression?.type === 'apply' && expression.arguments.length + expression.path.length === 0;
  return isName ? expression.name : undefined;
}
