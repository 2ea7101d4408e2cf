import { savings } from '@synod/simulator';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-result.js';
import { plainTable } from '../../terminal/table.js';
import { rejectOptions } from './options.js';

/** Enough runs for the averages to be stable to one decimal place. */
const runs = 200;

const headers = ['optimisation', 'messages', 'optimised', 'delays', 'optimised', 'scenario'];

/** The standard name of each optimisation, keyed by its `optimisation` value in the JSON output. */
const labels: Readonly<Record<string, string>> = {
  'one proposer for all clients': 'distinguished proposer',
  'acceptors that refuse': 'explicit rejections',
  'phase 1 once for all slots': 'Multi-Paxos',
  'votes sent to all learners': 'broadcast votes',
  'smaller quorums for phase 2': 'Flexible Paxos',
};

const notes = `\
Five nodes. One message delay is 10 ms; disk writes are instantaneous.
Messages between nodes are counted until every node has learned the chosen value.
For a replicated log, they are counted until the client receives its response.`;

/**
 * Runs `synod simulate --savings`, which measures what each Paxos optimisation saves.
 *
 * @param flags all flags on the command line
 */
export function savingsCommand(flags: readonly string[], color: boolean): 0 {
  const unsupported = flags.find((flag) => flag !== '--savings' && flag !== '--json');
  if (unsupported !== undefined)
    rejectOptions(`${unsupported} cannot be used with --savings, which uses a fixed set of runs`);
  const measured = savings({ runs });
  const rows = measured.map(({ optimisation, situation: scenario, without: baseline, with: optimised }) => {
    const numbers = [baseline.messages, optimised.messages, baseline.delays, optimised.delays];
    return [labels[optimisation] ?? optimisation, ...numbers.map((number) => number.toFixed(1)), scenario];
  });
  const text = `${plainTable(headers, rows, colours(color))}\n\n${wrapToTerminal(notes)}`;
  return printResult(flags.includes('--json'), 0, { savings: measured }, text);
}
