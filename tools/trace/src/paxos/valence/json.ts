import { stateValues } from '@synod/conformance/internal';
import type { Path } from '@synod/explorer/internal';
import { stateJson } from '../../terminal/divergence-json.js';
import { successJson } from '../../terminal/json-result.js';
import { type Report, stepLabels } from './report.js';

/**
 * The output of `synod valence --json`. The field names are stable:
 *
 * - `open`: the number of multivalent states; `answered`: how many of those already have a decided value
 * - `settled`: the nearest critical state; `by`: the processes whose next step determines the decision; `next`: those steps;
 *   `others`: how the other processes decide without the first process in `by`
 * - `twice`: a path to a state with two decisions
 * - `loop`: a livelock
 * - `last`: the model's highest ballot; `withOneMore`: how many critical states remain critical with one more ballot
 * - `repaired`: a variant of the algorithm that does not wait for a slow process, and a run in which it decides two values;
 *   `steps`: the path to the first decision; `after`: the path from there to the second
 */
export function reportJson({
  valenceGraph,
  outcome,
  critical,
  bound,
  conflict,
  livelock,
  variant,
}: Report): string {
  const { model, graph, valence, decided, decisions } = valenceGraph;
  const stateAt = (state: number): object => stateJson(stateValues(graph, state));
  return successJson({
    constant: model.config.overridden && Object.values(model.config.overridden),
    model: model.engine.name,
    outcome,
    decided,
    decisions,
    states: valence.states,
    open: valence.open.length,
    critical: valence.critical.length,
    answered: valence.answered.length,
    settled: critical && {
      initial: stateAt(critical.path.start),
      steps: labels(critical.path),
      state: stateAt(critical.state),
      by: critical.processes,
      next: critical.steps.map(({ transition, decision }) => ({
        step: transition.label.key,
        outcome: decision,
      })),
      others: critical.withoutProcess === undefined ? null : labels(critical.withoutProcess.path),
    },
    twice: conflict && { initial: stateAt(conflict.start), steps: labels(conflict) },
    loop: livelock && {
      initial: stateAt(livelock.start),
      steps: stepLabels(valenceGraph, livelock.prefix),
      cycle: stepLabels(valenceGraph, livelock.cycle),
    },
    bound: bound && { constant: bound.constant, last: bound.last, withOneMore: bound.stillCritical ?? null },
    repaired: variant && {
      model: variant.name,
      steps: labels(variant.firstDecision),
      after: labels(variant.secondDecision),
    },
  });
}

function labels({ transitions }: Path): readonly string[] {
  return transitions.map(({ label }) => label.key);
}
