import { readFileSync, writeFileSync } from 'node:fs';
import type { Modules } from '@synod/compiler';
import type { CheckResult, Trace } from '@synod/explorer';
import type { CheckRun } from '@synod/explorer/internal';
import { type ModelSource, pageText, type Violation } from '@synod/page';
import { decodeText, key } from '@synod/tla';

/**
 * Writes an HTML report with a specification and its counterexample.
 *
 * @param checkerOutput the model checker's text output
 */
export function writeExplorationReport(
  file: string,
  { modules, root, cfg }: CheckRun['source'],
  result: CheckResult,
  trace: Trace | undefined,
  checkerOutput: string,
): void {
  const violation = violationOf(result);
  const { steps = [] } = result.counterexample ?? trace ?? {};
  const states = steps.map(({ state }) =>
    Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
  );
  const path = steps.map(({ action = '' }) => action);
  const specification = {
    source: modelSource(modules, root, cfg),
    path,
    states,
    says: checkerOutput,
    ...(violation && { violation }),
  };
  writeFileSync(file, pageText({ specification }));
}

function violationOf({ violation, counterexample }: CheckResult): Violation | undefined {
  if (violation === undefined) return undefined;
  const { falseConditions, loop } = counterexample;
  return {
    headline: headlineOf(violation),
    conditions: falseConditions,
    reasons: violation.kind === 'assertion' ? [violation.message] : (loop?.reasons ?? []),
    ...(loop && { loop }),
  };
}

function headlineOf({ kind, name }: NonNullable<CheckResult['violation']>): string {
  switch (kind) {
    case 'deadlock':
      return 'Deadlock: no step is enabled.';
    case 'assertion':
      return 'An assertion failed.';
    case 'assumption':
      return `An assumption is false: ${name}.`;
    case 'dead-end':
      return `${name} can become unreachable.`;
    case 'unreachable':
      return `${name} is false in every reachable state.`;
    default:
      return `${name} is violated.`;
  }
}

/** Returns the source of a specification and its cfg file, except for the standard modules, which the page already has. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const userModules = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(userModules.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg: decodeText(readFileSync(cfg), { file: cfg }) };
}
