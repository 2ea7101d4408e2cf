import {
  compileModel,
  type EngineExploration,
  type Evaluator,
  evaluator,
  exploreEngine,
  loadModules,
  type StepExplanation,
} from '@synod/compiler';
import { parseConfig } from '@synod/tla';

const text = `---- MODULE Counter ----
EXTENDS Naturals
CONSTANT Limit
VARIABLE count
Init == count = 0
Increment ==
  /\\ count < Limit
  /\\ count' = count + 1
Low == count < 3
====`;
const cfg = 'CONSTANT Limit = 3 INIT Init NEXT Increment INVARIANT Low';

const modules = await loadModules('Counter', async (name) => (name === 'Counter' ? text : undefined));

// Model-check it. The ending is { type: 'invariant', name: 'Low' }, with a counterexample that leads to count = 3.
const { engine } = compileModel({ modules, root: 'Counter', config: parseConfig(cfg) });
export const exploration: EngineExploration = await exploreEngine(engine);

// Evaluate an action over one step.
const counter: Evaluator = evaluator(modules, 'Counter', { Limit: 3 });
export const isStep: boolean = counter.holds('Increment', [], { count: 1 }, { count: 2 }); // true

// Explain a step that is not allowed. The false conjunct is `count < Limit`, at Counter.tla, line 7, column 6.
export const explanation: StepExplanation = counter.explainStep('Increment', [], { count: 3 }, { count: 4 });
