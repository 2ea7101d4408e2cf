import { relative } from 'node:path';
import { inTime } from '@synod/compiler/explore';
import { describe, thousands } from '@synod/tla';
import { quoted } from '../../terminal/quoted.js';
import { fitted } from '../../terminal/terminal.js';
import {
  type Explanation,
  type Explored,
  type ExploreOptions,
  exitCodeOf,
  failedAssertion,
  falsePostcondition,
  isOfAssumptions,
  otherFigures,
  uncheckedOf,
  warningsOf,
} from './explore-result.js';

/** The figures of an exploration, a line each. */
function summaryText(explored: Explored): string {
  const { found, model, seconds, memory, walked } = explored;
  const generated =
    found.uncounted === undefined ? `${thousands(found.generated)} generated` : 'generated not known';
  // Of a few states, what is there from the beginning would be most of it.
  const bytes = found.distinct < 10_000 ? '' : `${Math.round(found.bytes / found.distinct)} bytes a state, `;
  const rate = seconds === 0 ? 0 : Math.round(found.distinct / seconds);
  const lines: readonly (readonly [string, string])[] = [
    walked === undefined
      ? ['states', `${thousands(found.distinct)}, ${generated}, depth ${found.depth}`]
      : [
          'walks',
          `${thousands(walked.walks)}, the longest of ${found.depth} states; --seed ${walked.seed} repeats them`,
        ],
    ...(found.uncounted ?? []).map((why) => ['unknown', `generated states: ${why}`] as const),
    [walked === undefined ? 'checked' : 'judged', checkedText(explored)],
    ...skippedNames(explored).map((names) => ['skipped', `${names} (--check)`] as const),
    ['time', `${seconds.toFixed(seconds < 10 ? 2 : 1)} s, ${thousands(rate)} states a second`],
    ['engine', found.threads === 1 ? 'one thread' : `${found.threads} threads`],
    ['memory', `${bytes}${thousands(Math.round(memory / 1e6))} MB in all`],
    ...model.ignored.map((what) => ['ignored', what] as const),
    ...warningsOf(explored).map((what) => ['warning', what] as const),
  ];
  return [
    outcomeText(explored),
    ...lines.map(([name, text]) => `  ${name.padEnd(9)}${text}`),
    ...uncheckedOf(explored).map(({ type, name, why }) => `not checked: ${type} ${name}: ${why}`),
    ...insteadText(insteadOf(explored)),
  ].join('\n');
}

/** How it ended, in one line. */
export function outcomeText(explored: Explored): string {
  const { opened, found, symmetry, interrupted, timeout } = explored;
  const name = symmetry === undefined ? opened.root : `${opened.root} with ${symmetry}`;
  const other = otherFigures(explored);
  switch (found.ending.type) {
    case 'complete':
      if (explored.until !== undefined && (found.left ?? 0) > 0)
        return `${name}: could not tell: TLCSet("exit", TRUE) ended the search before ${explored.until} was TRUE`;
      if (explored.until !== undefined)
        return `${name}: ${explored.until} is TRUE in no state: all were explored`;
      if (falsePostcondition(explored) !== undefined) return `${name}: does not hold`;
      if (explored.possible?.verdict === 'false')
        return `${name}: ${explored.possible.name} can become impossible`;
      if (explored.possible?.verdict === 'could not tell')
        return `${name}: could not tell whether ${explored.possible.name} is always possible: ${explored.possible.why}`;
      if (isOfAssumptions(explored.model)) return `${name}: all assumptions hold; there are no variables`;
      if (found.left !== undefined)
        return `${name}: ended by TLCSet("exit", TRUE), ${nothingWrong(explored)}`;
      return `${name}: ${other ?? `all states explored, ${nothingWrong(explored)}`}`;
    case 'reached':
      return `${name}: found a state where ${found.ending.name} is TRUE`;
    case 'walked':
      if (explored.until !== undefined)
        return `${name}: could not tell: ${explored.until} is TRUE in no state of these random walks`;
      return `${name}: met nothing wrong on random walks; the model was not checked`;
    case 'limit':
      return `${name}: could not tell: there are more states than --limit`;
    case 'memory':
      return `${name}: could not tell: there is no memory for more states`;
    case 'cancelled':
      return interrupted || timeout === undefined
        ? `${name}: could not tell: interrupted`
        : `${name}: could not tell: not done after ${timeout} seconds`;
    case 'error':
      if (failedAssertion(explored) !== undefined) return `${name}: does not hold`;
      return `${name}: could not tell: a rule of TLA+ is broken`;
    case 'invariant':
    case 'property':
    case 'deadlock':
    case 'assumption':
      return `${name}: does not hold`;
  }
}

function nothingWrong(explored: Explored): string {
  const unchecked = uncheckedOf(explored);
  if (unchecked.length === 0) return 'nothing wrong';
  return `nothing wrong in what was checked; not checked: ${unchecked.map(({ type, name }) => `${type} ${name}`).join(', ')}`;
}

/** The names of all checks that were made. */
function checkedText(explored: Explored): string {
  const { deadlock, until } = explored;
  if (until !== undefined) return 'nothing';
  const { invariants, properties, postconditions } = namesOf(explored);
  const parts = [
    ...(invariants.length === 0 ? [] : [`invariants ${invariants.join(', ')}`]),
    ...(properties.length === 0 ? [] : [`properties ${properties.join(', ')}`]),
    ...(postconditions.length === 0 ? [] : [`postconditions ${postconditions.join(', ')}`]),
    ...(deadlock ? ['deadlock'] : []),
  ];
  return parts.join('; ') || 'nothing';
}

/** The checks of the cfg file that `--check` turned off. */
function skippedNames({ opened: { config }, check, until }: Explored): readonly string[] {
  if (until !== undefined) return [];
  const skipped = {
    invariants: check.invariants ? [] : config.invariants,
    properties: check.refinement ? [] : config.properties,
    postconditions: check.invariants || check.refinement ? [] : (config.postconditions ?? []),
  };
  return Object.entries(skipped).flatMap(([kind, names]) =>
    names.length === 0 ? [] : [`${kind} ${names.join(', ')}`],
  );
}

interface CheckedNames {
  readonly invariants: readonly string[];
  readonly properties: readonly string[];
  readonly postconditions: readonly string[];
}

/** The names of what was looked at, to the end: what holds as far as it was looked at is not among them. */
export function checkedNames(explored: Explored): CheckedNames {
  const isChecked = explored.walked === undefined && explored.until === undefined;
  return isChecked ? namesOf(explored) : { invariants: [], properties: [], postconditions: [] };
}

function namesOf(explored: Explored): CheckedNames {
  const {
    check,
    model: { engine },
    postconditions,
  } = explored;
  const unchecked = uncheckedOf(explored);
  return {
    invariants: check.invariants ? engine.invariants.map(({ name }) => name) : [],
    properties: check.refinement
      ? engine.properties
          .map(({ name }) => name)
          .filter((name) => !unchecked.some((property) => property.name === name))
      : [],
    postconditions: postconditions.flatMap(({ name, why }) => (why === undefined ? [name] : [])),
  };
}

/** A command that may tell more of a specification whose states are too many. */
export interface Instead {
  readonly command: string;
  readonly does: string;
}

/** Where states were too many for the memory, the time or the limit: what else can be done with the same files. */
export function insteadOf({ opened, found, interrupted, walked }: Explored): readonly Instead[] {
  const { type } = found.ending;
  if (walked !== undefined || interrupted || !['memory', 'limit', 'cancelled'].includes(type)) return [];
  const [file = '', cfg = ''] = [opened.file, opened.cfg].map((path) => quoted(relative('', path)));
  const explore = `synod explore ${file}${cfg === file.replace(/\.tla$/, '.cfg') ? '' : ` --cfg ${cfg}`}`;
  const java = 'java -cp tla2tools.jar tlc2.tool.distributed';
  return [
    { command: `${explore} --simulate`, does: 'looks for mistakes on random walks' },
    {
      command: `${explore} --until NAME`,
      does: 'ends at the first state where a definition is TRUE',
    },
    {
      command: `apalache-mc check --config=${cfg} --length=10 ${file}`,
      does: 'checks all behaviours of up to 10 steps without listing their states, once variables and constants have type annotations',
    },
    {
      command: `${java}.TLCServer -config ${cfg} ${file}`,
      does: 'begins to explore it with TLC on several machines',
    },
    { command: `${java}.TLCWorker HOST`, does: 'has another machine help the one that is called HOST' },
  ];
}

function insteadText(commands: readonly Instead[]): readonly string[] {
  if (commands.length === 0) return [];
  return [
    'what else can be done:',
    ...commands.flatMap(({ command, does }) => [`  ${command}`, `    ${does}`]),
  ];
}

/** How long may be taken to explain what was found when its time is over. Milliseconds. */
const grace = 1000;

/** Prints an exploration, as text or as JSON. @param deadline of all of it, as `performance.now()` counts */
export async function print(
  explored: Explored,
  options: ExploreOptions,
  deadline: number | undefined,
): Promise<void> {
  const { ending } = explored.found;
  // Only what is wrong needs more of the program.
  const isWrong =
    'path' in ending || ending.type === 'assumption' || falsePostcondition(explored) !== undefined;
  const told = isWrong ? await explained(explored, deadline) : undefined;
  if (options.json === true) {
    const { exploredJson } = await import('./exploration-json.js');
    console.log(exploredJson(explored, told ?? { steps: [], aliases: undefined, conjuncts: [] }));
  } else {
    const tellsMore =
      isWrong || explored.possible !== undefined || explored.liveness?.unfair[0] !== undefined;
    const { before, after } = tellsMore
      ? (await import('./exploration-text.js')).detailsText(explored, told, options.color)
      : { before: '', after: '' };
    console.log(`${before}${fitted(summaryText(explored))}${after}`);
  }
  if (options.html !== undefined) {
    const { writeExploredPage } = await import('../page/explored-page.js');
    writeExploredPage(options.html, explored.opened, told?.steps ?? [], summaryText(explored));
  }
  if (ending.type === 'error' && ending.assertion === undefined)
    console.error(`synod: ${describe(ending.error)}`);
  else if (exitCodeOf(explored) === 2)
    console.error(`synod: ${otherFigures(explored) ?? outcomeText(explored)}`);
}

async function explained(explored: Explored, deadline: number | undefined): Promise<Explanation> {
  const { opened, model, found } = explored;
  const postcondition = falsePostcondition(explored);
  const { ending } = found;
  const path = 'path' in ending ? ending.path : [];
  const { aliasesOf, falseConjuncts, labelledLoop, labelledPath, plainPath, toldConjuncts } = await import(
    './counterexample.js'
  );
  const { unmatchedLine } = await import('./unmatched-line.js');
  const until = deadline === undefined ? undefined : Math.max(deadline, performance.now() + grace);
  const done = inTime({ deadline: until })((): Explanation => {
    // After `TLCSet("exit", TRUE)`, the next line may be unmatched only because the search stopped.
    const isStuck =
      postcondition === undefined
        ? 'name' in ending && found.judged?.includes(ending.name) === true
        : (found.left ?? 0) === 0;
    const unmatched = isStuck ? unmatchedLine(opened, model, found) : undefined;
    const { steps, closing } =
      'reasons' in ending
        ? labelledLoop(opened, model, ending)
        : { steps: labelledPath(opened, model, unmatched?.path ?? path), closing: undefined };
    const cause = unmatched ?? postcondition;
    const conjuncts =
      cause === undefined ? falseConjuncts(opened, model, ending, steps) : toldConjuncts(cause.conjuncts);
    return { steps, aliases: aliasesOf(opened, steps), conjuncts, closing, unmatched };
  });
  return done?.value ?? { steps: plainPath(model, path), aliases: undefined, conjuncts: [] };
}
