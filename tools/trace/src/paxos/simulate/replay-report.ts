import { type Checklist, type Conclusion, settle, uncheckedLines } from '@synod/checklist/internal';
import type { LogMove, LogViolation, MessageName, Move, Violation } from '@synod/simulator';
import { counted } from '@synod/tla/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { type Colours, colours } from '../../terminal/display.js';
import type { ShrunkRun } from './batch.js';
import { concludeReplay, type Replayed, savedRun, skippedText } from './checklist.js';
import type { SimulateOptions } from './options.js';

/** The verdict as it appears in JSON output. */
export function verdictName({ verdict }: Conclusion, isStopped: boolean = false): string {
  return { passed: 'conforms', violated: 'fails', inconclusive: isStopped ? 'stopped' : 'could not tell' }[
    verdict
  ];
}

/** A run of single-decree Paxos or of a replicated log. */
interface SimulatedRun {
  readonly schedule: { readonly moves: readonly AnyMove[] };
}

/** Formats a shrunk run: its remaining moves (simulator steps) and their outcome. */
export function shrunkText(
  { seed, moves, replays, run: { schedule } }: ShrunkRun<SimulatedRun>,
  outcome: readonly string[],
  paint: Colours,
): string {
  const summary = `${schedule.moves.length} of ${moves} moves, after ${counted(replays, 'replay')}`;
  const title = `seed ${seed} failed. Shrunk schedule with the same failure (${summary}):`;
  return [paint.bold(title), scheduleLines(schedule), ...outcome].join('\n');
}

function scheduleLines({ moves }: SimulatedRun['schedule']): string {
  return moves.map((move, index) => `${String(index + 1).padStart(4)}  ${moveText(move)}`).join('\n');
}

/** Prints the result of replaying a saved schedule. */
export function printReplay(
  checklist: Checklist,
  { moves }: SimulatedRun['schedule'],
  { schedule }: SimulatedRun,
  { json, color, allow, deny }: Pick<SimulateOptions, 'allow' | 'deny' | 'json' | 'color'>,
  result: {
    readonly failure: string | undefined;
    /** The JSON fields specific to this kind of run. */
    readonly json: object;
    readonly lines: (paint: Colours) => readonly string[];
    readonly specification: string;
  },
): Conclusion {
  const { failure, specification } = result;
  const replayed = { saved: moves.length, applied: schedule.moves.length, failure };
  const { saved, applied } = replayed;
  const conclusion = settle(concludeReplay(checklist, replayed), { allow, deny });
  if (json === true) {
    const counts = { moves: applied, of: saved, reproduced: applied > 0 && applied === saved };
    console.log(
      conclusionJson(conclusion, { verdict: verdictName(conclusion), failure, ...counts, ...result.json }),
    );
    return conclusion;
  }
  const paint = colours(color);
  const lines = [
    ...(applied === 0 ? [] : [scheduleLines(schedule)]),
    ...result.lines(paint),
    // The verdict line reports the saved run.
    ...uncheckedLines(conclusion.unchecked.filter(({ kind }) => kind !== savedRun.kind)),
    ...replayVerdict(conclusion, replayed, specification, paint),
  ];
  console.log(lines.join('\n'));
  return conclusion;
}

function replayVerdict(
  { verdict }: Conclusion,
  replayed: Replayed,
  specification: string,
  paint: Colours,
): readonly string[] {
  const isReproduced = replayed.applied > 0 && replayed.applied === replayed.saved;
  const caveat = `the saved run was not reproduced: ${skippedText(replayed)}.`;
  if (verdict === 'violated') return isReproduced ? [] : [`${paint.red('fails')}, but ${caveat}`];
  if (verdict === 'inconclusive')
    return [`${paint.yellow('inconclusive')}: ${isReproduced ? 'not everything was checked.' : caveat}`];
  return [`${paint.green('conforms')}: the run is a behaviour of ${specification}.`];
}

export function violationLines(
  violations: readonly (Violation | LogViolation)[],
  paint: Colours,
): readonly string[] {
  return violations.map(
    ({ type, message, moves }) => `${paint.red(`violation (${type})`)} after move ${moves}: ${message}`,
  );
}

type AnyMove = Move | LogMove;

/** A formatter for each kind of move. */
const moveFormatters: { readonly [M in AnyMove['move']]: (move: AnyMove & { readonly move: M }) => string } =
  {
    propose: (move) =>
      'commands' in move
        ? `clients propose ${move.commands.join(', ')} to ${move.node}`
        : `a client proposes ${move.value} to ${move.node}`,
    read: ({ node }) => `a client requests a read from ${node}`,
    tick: ({ node }) => `${node} ticks`,
    snapshot({ node, behind: lag = 0 }) {
      const lagNote = lag === 0 ? '' : `, ${counted(lag, 'slot')} behind`;
      return `${node} takes a snapshot${lagNote}`;
    },
    query: ({ node }) => `a client queries ${node}`,
    deliver: (move) => `${messageText(move)} arrives`,
    lose: (move) => `${messageText(move)} is lost`,
    duplicate: (move) => `${messageText(move)} is duplicated`,
    timeout: ({ node, of: role }) => `${node}'s ${role} times out`,
    sync: ({ node }) => `${node} syncs its disk`,
    crash: (move) => `${move.node} crashes${crashText(move)}`,
    restart: ({ node }) => `${node} restarts`,
    empty: ({ node }) => `${node} loses its WAL`,
    greet: ({ from, to }) => `${to} receives an identity handshake from ${from}`,
  };

function moveText(move: AnyMove): string {
  return (moveFormatters[move.move] as (move: AnyMove) => string)(move);
}

function messageText({ from, to, type, bal, slot }: MessageName & { readonly slot?: number }): string {
  const ballot = bal === undefined ? '' : ` of ballot ${bal}`;
  return `${type}${ballot}${slot === undefined ? '' : ` for slot ${slot}`} from ${from} to ${to}`;
}

function crashText({
  kept: survivingBytes,
  between: crashPoint,
  sync,
}: Extract<Move, { readonly move: 'crash' }>): string {
  if (sync === 'failed') return ' after a failed sync: its writes are readable but not durable';
  if (crashPoint === 'ledger') return ' after syncing its WAL, before writing its trace';
  if (crashPoint === 'trace') return ' after writing its trace, before sending';
  return survivingBytes === undefined ? '' : `, keeping ${counted(survivingBytes, 'unsynced byte')}`;
}
