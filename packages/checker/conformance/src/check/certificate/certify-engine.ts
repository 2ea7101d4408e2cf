import type { Engine } from '@synod/compiler';
import type { Label, StateGraph } from '@synod/spec';
import { key } from '@synod/tla';
import { visitEngine } from '../../engine/step-graph.js';
import { onceForEach } from '../../once.js';
import { Certifier, type GraphCertificate } from './certificate.js';

/** How a compiled specification is certified. */
export interface CertifyEngineOptions {
  /** Ends the exploration when more states than this have been found. */
  readonly limit?: number;
  readonly onProgress?: (states: number) => void;
}

/**
 * The certificate of a compiled specification, made while exploring it: its steps are not kept.
 *
 * @throws InputError `view` or `symmetry`: then states stand for others, and there is no exact graph
 */
export function certifyEngine(
  engine: Engine,
  { limit = Number.POSITIVE_INFINITY, onProgress }: CertifyEngineOptions = {},
): GraphCertificate {
  const certifier = new Certifier(engine.variables);
  const labelOf = onceForEach((number: number) => engine.label(number).key);
  // A step that can be taken in two ways is one.
  const taken = new Map<string, Set<number>>();
  visitEngine(
    engine,
    { limit, onProgress },
    {
      state(state, isInitial) {
        certifier.state(state, engine.decode(engine.successor, 0).map(key), isInitial);
      },
      from: () => taken.clear(),
      step(from, number, to) {
        const label = labelOf(number);
        const targets = taken.get(label) ?? new Set();
        if (targets.has(to)) return;
        taken.set(label, targets.add(to));
        certifier.step(from, label, to);
      },
    },
  );
  return certifier.certificate();
}

/** The certificate of a graph. */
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
