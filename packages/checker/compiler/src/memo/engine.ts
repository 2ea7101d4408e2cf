import { bindInternTable } from '../codegen/run.js';
import { type Engine, RestartSearch } from '../engine.js';
import { addCapabilities, encoderOf } from '../engine-internals.js';
import { type MemoizableProgram, memoizeChecks } from '../memo/checks.js';
import { createCanonicalizer } from '../search/canonicalizer.js';
import { copierFrom } from '../values/copy.js';
import { type InternTable, sortedSet, type WithTable } from '../values/intern-table.js';
import type { InternedValue } from '../values/types.js';
import { type BitLayout, estimateBitLayout, type Packable, widenFields } from './bit-fields.js';
import { Memoizer } from './memoizer.js';
import type { SharedEncoding, SharedValues } from './shared-values.js';
import { createStateLayout, LayoutOverflow, type PackedFunction } from './state-layout.js';
import { MemoizedSuccessors } from './successors.js';

/** A program that can be instantiated again for each state layout and intern table. */
export interface LoadedProgram {
  /** The unmemoized engine, which stores each variable as one 32-bit word. */
  readonly plain: Engine;
  /** The intern table of `plain`. */
  readonly table: InternTable;
  readonly packable: Packable;
  /** Set once a variable that the VIEW hides has turned out to affect the representative under SYMMETRY. */
  readonly hidesAsymmetry?: true;
  instantiate(
    memoizer: Memoizer,
    withTable: WithTable,
  ): { readonly engine: Engine; readonly parts: MemoizableProgram };
  /** Creates an intern table that has only the evaluated constants of another. */
  freshTable(source: InternTable): InternTable;
}

/** A sample value of each packed variable, in `LoadedProgram.table`. */
type Samples = ReadonlyMap<number, InternedValue>;

/**
 * Creates the engine for a long search. Actions and checks are memoized by read set, and growing sets and functions are
 * bit-packed.
 *
 * @param shared the state encoding to adopt, as returned by `Engine.share` in another thread
 */
export function createSearchEngine(program: LoadedProgram, shared?: SharedEncoding): Engine {
  const { plain, table, packable } = program;
  if (shared !== undefined)
    return engineFor(program, new Map(), shared.rooms, program.freshTable(table), shared);
  const { bitLayout, values } = bindInternTable(table)(() => estimateBitLayout(plain, packable));
  return engineFor(program, values, bitLayout, table);
}

function engineFor(
  program: LoadedProgram,
  samples: Samples,
  bitLayout: BitLayout,
  table: InternTable,
  shared?: SharedEncoding,
  rarelyHit?: readonly boolean[],
): Engine {
  const withTable = bindInternTable(table);
  let functions: readonly PackedFunction[] = [];
  const asRestart = (error: unknown): unknown => {
    if (!(error instanceof LayoutOverflow)) return error;
    const valueCounts = new Map(functions.map(({ variable, valueCount }) => [variable, valueCount()]));
    return restartWith(program, samples, widenFields(error.nextLayout(bitLayout), valueCounts));
  };
  const restartOnOverflow = <T>(work: () => T): T => {
    try {
      return withTable(work);
    } catch (error) {
      throw asRestart(error);
    }
  };
  return restartOnOverflow(() => {
    const { memoizer, sharedValues } = createMemoizer(program, samples, bitLayout, shared);
    functions = memoizer.layout.functions;
    const instance = program.instantiate(memoizer, withTable);
    const successors = new MemoizedSuccessors(memoizer, instance.parts.leaves, rarelyHit);
    if (shared === undefined && successors.prefersUnpacked)
      return engineFor(program, samples, new Map(), table);
    const restart = (): never => {
      throw restartWith({ ...program, hidesAsymmetry: true }, samples, bitLayout);
    };
    const { symmetry } = instance.parts;
    // The plain engine has one word for each variable.
    const variables = program.hidesAsymmetry === true ? undefined : program.plain.viewIndices;
    const viewRepresentative =
      symmetry &&
      variables &&
      createCanonicalizer(symmetry, memoizer.layout, withTable, false, { variables, onAsymmetry: restart });
    const share = (): SharedEncoding => ({ rooms: bitLayout, ...withTable(() => sharedValues.share()) });
    const encode = encoderOf(instance.engine);
    addCapabilities(instance.engine, {
      encode: (build) => restartOnOverflow(() => encode(build)),
      misses: () => successors.misses,
      shareLists: (memory) => successors.shareLists(memory, sharedValues),
    });
    const initialBytes = table.bytes;
    return {
      ...instance.engine,
      representative: rethrowing(instance.engine.representative, asRestart),
      viewRepresentative: rethrowing(viewRepresentative, asRestart),
      ...memoizeChecks(instance.engine, instance.parts, memoizer, withTable),
      get multiplicity() {
        return successors.multiplicity;
      },
      init: (emit) => restartOnOverflow(() => instance.engine.init(emit)),
      next: (states, at, emit) => restartOnOverflow(() => successors.generate(states, at, emit)),
      share,
      catchUp: () => restartOnOverflow(() => sharedValues.catchUp()),
      memory: {
        valueBytes: () => table.bytes - initialBytes,
        memoBytes: () => memoizer.usage.bytes,
        sharedBytes: () => sharedValues.bytes,
        withEmptyCaches: () =>
          engineFor(program, samples, bitLayout, program.freshTable(table), share(), successors.rarelyHit),
      },
    };
  });
}

/** A permuted state may contain set elements that have not been seen before. */
function rethrowing(
  canonicalize: Engine['representative'],
  asRestart: (error: unknown) => unknown,
): Engine['representative'] {
  if (canonicalize === undefined) return undefined;
  return (states, at, target, targetAt) => {
    try {
      canonicalize(states, at, target, targetAt);
    } catch (error) {
      throw asRestart(error);
    }
  };
}

/** A closure that is created here does not keep the old engine alive. */
function restartWith(program: LoadedProgram, samples: Samples, bitLayout: BitLayout): RestartSearch {
  return new RestartSearch(() => engineFor(program, samples, bitLayout, program.freshTable(program.table)));
}

function createMemoizer(
  { plain, table }: LoadedProgram,
  samples: Samples,
  bitLayout: BitLayout,
  shared: SharedEncoding | undefined,
): { readonly memoizer: Memoizer; readonly sharedValues: SharedValues } {
  let memoizer: Memoizer | undefined;
  const onElement: Parameters<typeof createStateLayout>[2] = ({ variable }, element, index) =>
    memoizer?.onNewElement(variable, element, index);
  const layout = createStateLayout(plain.variables.length, bitLayout, onElement, shared);
  const { sharedValues } = layout;
  // A shared encoding has the domains already.
  for (const { variable } of shared === undefined ? layout.functions : []) {
    const { domain } = (samples.get(variable) as InternedValue).shape;
    sharedValues.publishElement(
      variable,
      sharedValues.wordOf(sortedSet(domain.map(copierFrom(table)))),
      () => false,
    );
  }
  sharedValues.catchUp();
  memoizer = new Memoizer(layout);
  return { memoizer, sharedValues };
}
