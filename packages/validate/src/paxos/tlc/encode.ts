// Writes a run as records of ObservedPaxosReplay. It reads the events again, and so relies on none of the kit's storage.

import { type Ballot, compareBallots, subsets } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import type { Trace } from '@synod/trace-validation/internal';
import { StringTable, tupleText } from '@synod/trace-validation/node/internal';
import { acceptorsOf } from '../configurations.js';
import { type Quorums, readConstants } from '../constants.js';
import { isAcceptorLine, type LineFields, lineReader, signatures } from '../lines.js';
import { indexesOf, type Lane } from '../merge.js';
import { covers } from '../promise-report.js';

/** The plain rules enumerate the quorums, and each step of TLC visits every slot. */
const limits = { acceptors: 11, lines: 100_000, 'lines times slots': 100_000_000 } as const;

/**
 * Returns a function that writes the run in the order of some lanes. Names and values are numbered, and ballots ranked.
 *
 * @param skipped the rules to waive besides those of the header
 * @param orders how many orders will be written
 * @throws InputError if the run has several groups, or exceeds a limit
 */
export function runEncoder(
  { header, events }: Trace,
  skipped: readonly string[],
  orders: number,
): (lanes: readonly Lane[]) => string {
  const constants = readConstants(header);
  const lines = events.map(lineReader(constants));
  const refuse = (code: 'limit' | 'trace-field', what: string): never => {
    throw new InputError(code, `--engine tlc does not support ${what}. Omit --engine.`, header.place);
  };
  if (new Set(lines.filter(({ action }) => action !== 'Request').map(({ group }) => group)).size > 1)
    refuse('trace-field', 'a run of the Paxos kit with several groups');
  const membersOf = (line: LineFields): readonly string[] =>
    line.action === 'Configure' ? acceptorsOf(line, constants) : [];
  const voters = lines.filter(isAcceptorLine).map(({ node }) => node);
  const acceptors = new Set([...constants.acceptors, ...voters, ...lines.flatMap(membersOf)]);
  // Only Configure and the range of a report read the order of the slots, and they are integers then.
  const stated = lines.flatMap((line) => [line, ...(line.report?.votes ?? [])]);
  const slots = ranks(stated.map(({ slot }) => slot ?? '0').toSorted((a, b) => Number(a) - Number(b)));
  const steps = orders * lines.length;
  const sizes = { acceptors: acceptors.size, lines: steps, 'lines times slots': steps * slots.size };
  for (const [name, limit] of Object.entries(limits) as [keyof typeof limits, number][])
    if (sizes[name] > limit)
      refuse(
        'limit',
        `over ${limit} ${name}, and ${orders > 1 ? 'the passes have' : 'the run has'} ${sizes[name]}`,
      );

  const first: Ballot[] = constants.firstBallot ? [constants.firstBallot] : [];
  const logged = stated.map(({ ballot }) => ballot).filter(({ key }) => key !== '');
  const ballots = ranks([...first, ...logged].toSorted(compareBallots).map(({ key }) => key));
  const nodes = new StringTable();
  const values = new StringTable();
  const nodeSet = (names: Iterable<string>): string =>
    setText(Array.from(names, (name) => nodes.intern(name)));
  const quorums = ({ size, sets }: Quorums): string =>
    setText([...subsets(constants.acceptors, size), ...sets].map(nodeSet));
  const unrequested = lines.some(({ action }) => action === 'Request') ? [] : ['WasRequested'];
  const fields = [
    `Acceptor |-> ${nodeSet(acceptors)}`,
    `Quorum1 |-> ${quorums(constants.phase1)}`,
    `Quorum2 |-> ${quorums(constants.phase2)}`,
    `Slot |-> 1..${slots.size}`,
    `FirstBallot |-> ${first[0] ? ballots.get(first[0].key) : -1}`,
    `NoOp |-> ${setText(constants.noOps.map((value) => values.intern(value)))}`,
    `Waived |-> ${setText([...constants.waived, ...skipped, ...unrequested].map((rule) => `"${rule}"`))}`,
    `hasReports |-> ${lines.some(({ report }) => report) ? 'TRUE' : 'FALSE'}`,
  ];
  const reports = lines.map((line) => reportText(line, slots, ballots, values));
  const calls = lines.map((line) => {
    const params = {
      node: nodes.intern(line.node),
      slot: slots.get(line.slot ?? '0') as number,
      ballot: ballots.get(line.ballot.key) as number,
      value: values.intern(line.value),
      acceptors: nodeSet(membersOf(line)),
    };
    return `"${line.action}", ${tupleText(signatures[line.action].map((name) => params[name]))}`;
  });
  const laneText = (lane: Lane): string =>
    tupleText(
      indexesOf(lane).map(
        (index, i) => `\n<<${calls[index]}, ${tupleText(lane.needs?.(i) ?? [])}${reports[index]}>>`,
      ),
    );
  return (lanes) => `[${fields.join(', ')}, lanes |-> ${tupleText(lanes.map(laneText))}]`;
}

/** The fourth element of a line, with its comma. */
function reportText(
  { action, slot = '0', report }: LineFields,
  slots: Ranks,
  ballots: Ranks,
  values: StringTable,
): string {
  if (report === undefined) return '';
  const covered = [...slots].filter(([other]) =>
    action === 'Promise' ? other === slot : covers(report, other),
  );
  const votes = report.votes.map(
    (vote) =>
      `<<${slots.get(vote.slot ?? '0')}, ${ballots.get(vote.ballot.key)}, ${values.intern(vote.value)}>>`,
  );
  return `, <<${covered[0]?.[1] ?? 1}..${covered.at(-1)?.[1] ?? 0}, ${setText(votes)}>>`;
}

type Ranks = ReadonlyMap<string, number>;

function ranks(sorted: readonly string[]): Ranks {
  return new Map(Array.from(new Set(sorted), (text, index) => [text, index + 1]));
}

function setText(elements: readonly (string | number)[]): string {
  return `{${elements.join(', ')}}`;
}
