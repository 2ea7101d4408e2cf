// The actions of which a comparison of views says little or nothing.
import type { Label } from '@synod/spec';
import { constraintNames } from '@synod/state-space/internal';
import { excludedSteps, type Reference } from './reference.js';

/** Leaves out an action without events, which is listed for that, and the unnamed parts of Next. */
export function uncomparedActions(
  reference: Reference,
): readonly { readonly name: string; readonly reason: string }[] {
  const { spec, graph, labels } = reference;
  const changing = new Set<string | undefined>();
  for (let node = 0; node < graph.size; node++)
    for (let step = graph.offsets[node] as number; step < (graph.offsets[node + 1] as number); step++)
      if (graph.viewOf(graph.targets[step] as number) !== graph.viewOf(node))
        changing.add(labels[graph.stepLabels[step] as number]?.action);
  const candidates = new Map<string, Label[]>();
  for (const label of labels)
    if (label.action !== spec.formulas.nextName && !changing.has(label.action))
      candidates.getOrInsertComputed(label.action, () => []).push(label);

  const bounds = constraintNames(spec.config);
  const neverEnabled = `no state enables it${bounds.length === 0 ? '' : ` within ${bounds.join(', ')}`}`;
  return [...candidates].flatMap(([action, own]) => {
    if (!graph.labels.some((label) => label.action === action))
      return [{ name: `the steps of ${action}`, reason: neverEnabled }];
    const reason = 'it changes no compared variable, so accepting and rejecting it look the same';
    return hasGuard(reference, own) ? [{ name: `the guard of ${action}`, reason }] : [];
  });
}

/** Whether a state disables one of the labels. A constraint is no guard. */
function hasGuard(reference: Reference, labels: readonly Label[]): boolean {
  const { graph } = reference.compiled;
  for (let state = 0; state < graph.size; state++) {
    const steps = graph.stepLabels.subarray(graph.offsets[state], graph.offsets[state + 1]);
    const enabled = new Set(Array.from(steps, (label) => graph.labels[label]?.key));
    if (labels.every(({ key }) => enabled.has(key))) continue;
    for (const { label } of excludedSteps(reference, state)) enabled.add(label);
    if (labels.some(({ key }) => !enabled.has(key))) return true;
  }
  return false;
}
