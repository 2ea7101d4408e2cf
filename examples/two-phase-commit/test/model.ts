import { type Model, openSpecification } from 'synod/conformance/vitest';
import type { TwoPhase } from '../src/vocabulary.ts';

const file = (name: string): URL => new URL(`../${name}`, import.meta.url);

/** TLC's state graph, with the specification's source for explaining failures. */
export const model: Model<TwoPhase> = await openSpecification<TwoPhase>({
  graph: file('export'),
  spec: file('TwoPhase.tla'),
  cfg: file('MCTwoPhase.cfg'),
});
