// Validates the traces that the learner's recorder writes of correct and faulty runs.
import { divergenceText } from '@synod/conformance/text';
import { InputError } from '@synod/tla';
import { textOf } from '../content.js';
import { Rejection } from '../exercise.js';
import { paxosValidator } from '../traces.js';
import type { Message } from './plain.js';
import { frozen, type ProgramGrader, show } from './program.js';

/** The faulty traces of chapter 6, and what is wrong with the run in each. */
const bugs = {
  'a.ndjson': 'an acceptor votes in a ballot below its promise',
  'b.ndjson': 'a promise does not report the last vote of its sender',
  'c.ndjson': 'a leader proposes a value that is not safe',
};

/** Paxos only compares ballots, so a run keeps its bug when these replace 0, 1 and 2. */
const highBallots = [2, 9, 12];

/** Each faulty trace as it is, and then with high ballots. */
function* faultyTraces(): Iterable<readonly [file: string, trace: string, bug: string]> {
  for (const ballots of [[0, 1, 2], highBallots])
    for (const [file, bug] of Object.entries(bugs)) {
      const renumber = (ballot: string): string => String(ballots[Number(ballot)]);
      yield [file, textOf(`models/${file}`).replaceAll(/(?<="(?:b|bal|mbal)":)\d/g, renumber), bug];
    }
}

const actionOf = ({ type }: Message): string => `Phase${type}`;

function messagesOf(trace: string): readonly Message[] {
  const events = trace.trim().split('\n').slice(1);
  return events.map(
    (line) =>
      (JSON.parse(line) as { state: { msgs: { '#contains': [Message] } } }).state.msgs['#contains'][0],
  );
}

export const usefulRecorder: ProgramGrader = async (program) => {
  const validate = await paxosValidator(Math.max(...highBallots) + 1);
  const record = (message: Message): string => {
    const event = program.call(
      'toEvent',
      frozen(message.mval === 'None' ? { ...message, mval: null } : message),
    );
    if ((Object(event) as { action?: unknown }).action !== actionOf(message))
      throw new Rejection(
        `For ${show(message)}, toEvent returned ${show(event)}. Which action sends this message?`,
      );
    return program.guard('Writing the event as JSON', () =>
      JSON.stringify(event, (_, value: unknown) => (value === null ? 'None' : value)),
    );
  };
  for (const [file, original, bug] of faultyTraces()) {
    const faultyLine = (await validate(file, original)).divergence?.first.line ?? 0;
    const lines = [
      original.slice(0, original.indexOf('\n')),
      ...messagesOf(original)
        .slice(0, faultyLine - 1)
        .map(record),
    ];
    const report = (count: number): ReturnType<typeof validate> =>
      validate('trace.ndjson', `${lines.slice(0, count).join('\n')}\n`).catch((error: unknown) => {
        if (!(error instanceof InputError)) throw error;
        throw new Rejection(
          `The validator cannot read your trace: ${error.message}\n  ${lines[(error.place.line ?? 2) - 1]}`,
        );
      });
    const correct = await report(faultyLine - 1);
    if (correct.verdict === 'could not tell')
      throw new Rejection(`The validator cannot read your trace: ${correct.reason}`);
    if (correct.verdict !== 'conforms')
      throw new Rejection(`Your trace of a correct run does not conform.\n${divergenceText(correct) ?? ''}`);
    if ((await report(faultyLine)).verdict !== 'diverges')
      throw new Rejection(
        `Your trace hides a bug. It conforms, although ${bug}. You recorded that step as:\n  ${lines.at(-1)}`,
      );
  }
  return 'Your traces of three runs conform up to the bug in each, and diverge there.';
};
