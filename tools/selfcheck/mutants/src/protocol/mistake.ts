import { type Scenario, scenarios } from './scenario.js';

/** A compiled file of @synod/roles, or of @synod/replica for a log, or one function in it. */
export interface Place {
  /** Its path in the `dist` folder: `acceptor.js`. */
  readonly file: string;
  /** The function, where other functions of the file have the same text. */
  readonly in?: string;
}

/** A piece of compiled text, and the text that replaces it. */
export interface Patch extends Place {
  /** The text to replace: it stands at that place exactly once. */
  readonly find: string;
  readonly replace: string;
}

/** A known mistake in the protocol. */
export interface Mistake {
  /** `acceptor/vote-below-promise`: who makes it, and what it is. */
  readonly id: string;
  /** One sentence. */
  readonly mistake: string;
  readonly patches: readonly Patch[];
  /** Where it shows. */
  readonly scenario: Scenario;
}

/** A mistake that neither validation nor the agreement check can catch. */
export interface HiddenMistake extends Mistake {
  /** Why: what it does is a behaviour of the specification all the same. */
  readonly proof: string;
}

/**
 * Reads mistakes that are written as patches are, with a blank line after each:
 *
 *     acceptor/promise-lower (three nodes): Promises any ballot it is asked for, one below its promise too.
 *     @ acceptor.js promise
 *     - bal < state.maxBal
 *     + false
 *
 * The first line has the id, the name of the scenario, and the sentence; a hidden mistake has a line `Proof: …` after it.
 * `@` names a file, and a function in it where others have the same text. Headings begin with `#`.
 */
export function mistakesIn(text: string): readonly (Mistake & Partial<HiddenMistake>)[] {
  const blocks = text.trim().split(/\n\n+/);
  return blocks.filter((block) => !block.startsWith('#')).map(mistakeIn);
}

function mistakeIn(block: string): Mistake & Partial<HiddenMistake> {
  const [head = '', ...patches] = block.split(/^@ /m);
  const [, id = '', name, mistake = '', proof] =
    /^(\S+) \((.+?)\): (.*)\n(?:Proof: (.*)\n)?$/.exec(head) ?? [];
  const scenario = scenarios.find((one) => one.name === name);
  if (scenario === undefined) throw new Error(`this is no mistake in a known scenario: ${head}`);
  return { id, mistake, scenario, patches: patches.map(patchIn), ...(proof !== undefined && { proof }) };
}

function patchIn(text: string): Patch {
  const [place = '', ...lines] = text.split('\n');
  const [file = '', name] = place.split(' ');
  const marked = (mark: string): string =>
    lines
      .filter((line) => line.startsWith(mark))
      .map((line) => line.slice(2))
      .join('\n');
  return { file, ...(name !== undefined && { in: name }), find: marked('-'), replace: marked('+') };
}
