import type { Engine } from '@synod/compiler';
import { type StepGraph, stepGraphOf } from '@synod/state-space/internal';

/** Explores the state graph of a compiled specification, up to `limit` states. */
export function graphOfEngine(engine: Engine, limit?: number): StepGraph {
  return stepGraphOf(engine, { limit });
}
