import { type Engine, RestartSearch } from '../engine.js';
import { type MemoizableProgram, memoizeChecks } from '../memo/checks.js';
import type { WithTable } from '../values/intern-table.js';
import { sortedSet } from '../values/intern-table.js';
import type { InternedValue } from '../values/types.js';
import { type BitLayout, estimateBitLayout, type Packable } from './bit-fields.js';
import { Memoizer } from './memoizer.js';
import type { SharedEncoding } from './shared-values.js';
import { createStateLayout, LayoutOverflow } from './state-layout.js';
import { MemoizedSuccessors } from './successors.js';

/**
 * Creates the engine for a long search. Actions and checks are memoized by read set, and growing sets and functions are
 * bit-packed.
 *
 * @param plain the unmemoized engine, which stores each variable as one 32-bit word
 * @param instantiate instantiates the program for a state layout
 * @param shared the state encoding to adopt, as returned by `Engine.share` in another thread
 */
export function createSearchEngine(
  plain: Engine,
  packable: Packable,
  withTable: WithTable,
  instantiate: (memoizer: Memoizer) => { readonly engine: Engine; readonly parts: MemoizableProgram },
  shared?: SharedEncoding,
): Engine {
  const withLayout = (bitLayout: BitLayout, values: ReadonlyMap<number, InternedValue>): Engine => {
    let memoizer: Memoizer | undefined;
    const onElement: Parameters<typeof createStateLayout>[2] = ({ variable }, element, index) =>
      memoizer?.onNewElement(variable, element, index);
    const layout = createStateLayout(plain.variables.length, bitLayout, onElement, shared);
    const { sharedValues } = layout;
    for (const { variable } of layout.functions) {
      const { domain } = values.get(variable)?.shape ?? {};
      // In a worker, the domain comes from the shared values.
      if (domain !== undefined) sharedValues.publishElement(variable, sortedSet(domain), () => false);
    }
    sharedValues.catchUp();
    memoizer = new Memoizer(layout);
    const instance = instantiate(memoizer);
    const successors = new MemoizedSuccessors(memoizer, instance.parts.leaves);
    if (shared === undefined && successors.prefersUnpacked) return withLayout(new Map(), values);
    const restartOnOverflow = <T>(work: () => T): T => {
      try {
        return withTable(work);
      } catch (error) {
        if (!(error instanceof LayoutOverflow)) throw error;
        throw new RestartSearch(() => withTable(() => withLayout(error.nextLayout(bitLayout), values)));
      }
    };
    const { representative } = instance.engine;
    return {
      ...instance.engine,
      // A permuted state may contain set elements that have not been seen before.
      representative:
        representative &&
        ((states, at, target, targetAt) =>
          restartOnOverflow(() => representative(states, at, target, targetAt))),
      ...memoizeChecks(instance.engine, instance.parts, memoizer, withTable),
      get multiplicity() {
        return successors.multiplicity;
      },
      init: (emit) => restartOnOverflow(() => instance.engine.init(emit)),
      next: (states, at, emit) => restartOnOverflow(() => successors.generate(states, at, emit)),
      share: (): SharedEncoding => ({ rooms: bitLayout, ...withTable(() => sharedValues.share()) }),
      catchUp: () => restartOnOverflow(() => sharedValues.catchUp()),
    };
  };
  return withTable(() => {
    if (shared !== undefined) return withLayout(shared.rooms, new Map());
    const { bitLayout, values } = estimateBitLayout(plain, packable);
    return withLayout(bitLayout, values);
  });
}
