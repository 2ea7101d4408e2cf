import { type Scenario, scenarios } from './scenario.js';

/** The target of a patch: a compiled file of the package under test, or one function in it. */
export interface PatchLocation {
  /** The path relative to `dist`, such as `acceptor.js`. */
  readonly file: string;
  /** Restricts the patch to this function, for text that also occurs elsewhere in the file. */
  readonly in?: string;
}

/** A text replacement in compiled code. */
export interface Patch extends PatchLocation {
  /** The text to replace. It must occur exactly once in the file or function. All runs of whitespace are equal. */
  readonly find: string;
  readonly replace: string;
}

/** A seeded bug: a known way to implement the protocol incorrectly. */
export interface SeededBug {
  /** The component and a name, such as `acceptor/vote-below-promise`. */
  readonly id: string;
  /** The bug's description. */
  readonly mistake: string;
  readonly patches: readonly Patch[];
  /** The scenario that exposes it. */
  readonly scenario: Scenario;
}

/** An undetectable seeded bug (an equivalent mutant): neither trace validation nor the agreement check can kill it. */
export interface UndetectableBug extends SeededBug {
  /** Explains why the patched code still produces only behaviours that the specification allows. */
  readonly proof: string;
}

/**
 * Parses seeded bugs, which are written like patches and separated by blank lines:
 *
 *     acceptor/promise-lower (three nodes): Promises every ballot, even one below its current promise.
 *     @ acceptor.js promise
 *     - bal < state.maxBal
 *     + false
 *
 * The first line has the id, the scenario's name and the description. For an undetectable bug, a `Proof: …` line
 * follows. `@` names a file and optionally a function. A block that starts with `#` is a heading.
 */
export function parseBugs(text: string): readonly (SeededBug & Partial<UndetectableBug>)[] {
  const blocks = text.trim().split(/\n\n+/);
  return blocks.filter((block) => !block.startsWith('#')).map(parseBug);
}

function parseBug(block: string): SeededBug & Partial<UndetectableBug> {
  const [head = '', ...patches] = block.split(/^@ /m);
  const [, id = '', name, description = '', proof] =
    /^(\S+) \((.+?)\): (.*)\n(?:Proof: (.*)\n)?$/.exec(head) ?? [];
  const scenario = scenarios.find((candidate) => candidate.name === name);
  if (scenario === undefined) throw new Error(`malformed seeded bug or unknown scenario: ${head}`);
  return {
    id,
    mistake: description,
    scenario,
    patches: patches.map(parsePatch),
    ...(proof !== undefined && { proof }),
  };
}

function parsePatch(text: string): Patch {
  const [target = '', ...lines] = text.split('\n');
  const [file = '', name] = target.split(' ');
  const linesMarked = (mark: string): string =>
    lines
      .filter((line) => line.startsWith(mark))
      .map((line) => line.slice(2))
      .join('\n');
  return { file, ...(name !== undefined && { in: name }), find: linesMarked('-'), replace: linesMarked('+') };
}
