import type { Engine } from '@synod/compiler';
import { traverseStateSpace } from '@synod/compiler/internal';
import type { Label, StateGraph } from '@synod/spec';
import { assertNoViewOrSymmetry, memoize } from '@synod/state-space/internal';
import { key } from '@synod/tla';
import { Certifier, type GraphCertificate } from './certificate.js';

/** Options for `certifyEngine`. */
export interface CertifyEngineOptions {
  /** Stops exploring once more than this many states have been found. */
  readonly limit?: number;
  readonly onProgress?: (states: number) => void;
}

/**
 * Computes the certificate (a digest of the state graph) of a compiled specification while exploring it, without
 * storing transitions.
 *
 * @throws InputError `view` or `symmetry` if the model has a VIEW or SYMMETRY, because the reduced graph is not exact
 */
export function certifyEngine(engine: Engine, options: CertifyEngineOptions = {}): GraphCertificate {
  const { limit = Number.POSITIVE_INFINITY, onProgress } = options;
  assertNoViewOrSymmetry(engine);
  const certifier = new Certifier(engine.variables);
  const labelOf = memoize((labelId: number) => engine.label(labelId).key);
  // A transition that is generated twice counts once.
  const seenTargets = new Map<string, Set<number>>();
  traverseStateSpace(
    engine,
    { limit, onProgress },
    {
      state(state, isInitial) {
        certifier.state(state, engine.decode(engine.successor, 0).map(key), isInitial);
      },
      from: () => seenTargets.clear(),
      step(from, labelId, to) {
        const label = labelOf(labelId);
        const targets = seenTargets.get(label) ?? new Set();
        if (targets.has(to)) return;
        seenTargets.set(label, targets.add(to));
        certifier.step(from, label, to);
      },
    },
  );
  return certifier.certificate();
}

/** Computes the certificate of a state graph. */
export function certifyGraph(graph: StateGraph): GraphCertificate {
  const certifier = new Certifier(graph.variables);
  const initial = new Set(graph.initial);
  for (let state = 0; state < graph.size; state++) {
    certifier.state(state, graph.values(state).map(key), initial.has(state));
  }
  for (let from = 0; from < graph.size; from++) {
    for (let i = graph.offsets[from] as number; i < (graph.offsets[from + 1] as number); i++) {
      const label = graph.labels[graph.stepLabels[i] as number] as Label;
      certifier.step(from, label.key, graph.targets[i] as number);
    }
  }
  return certifier.certificate();
}
