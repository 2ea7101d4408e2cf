import { savings } from '@synod/simulator';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import { rejectOptions } from './options.js';

/** More runs do not change the first decimal place. */
const runs = 200;

const headers = ['optimisation', 'messages', 'with it', 'delays', 'with it', 'situation'];

const notes = `\
Five nodes. A delay is the time that a message takes, here 10 ms; disks write at once.
Messages between nodes are counted until all know the chosen value.
In a log, they are counted until the client of a command has its answer.`;

/**
 * Runs `synod simulate --savings`, which measures what each Paxos optimisation saves.
 *
 * @param flags all flags on the command line
 */
export function savingsCommand(flags: readonly string[], color: boolean): 0 {
  const unsupported = flags.find((flag) => flag !== '--savings' && flag !== '--json');
  if (unsupported !== undefined)
    rejectOptions(`${unsupported} is not for --savings, which always makes the same runs`);
  const measured = savings({ runs });
  const rows = measured.map(({ optimisation, situation, without, with: used }) => {
    const numbers = [without.messages, used.messages, without.delays, used.delays];
    return [optimisation, ...numbers.map((number) => number.toFixed(1)), situation];
  });
  const text = `${plainTable(headers, rows, colours(color))}\n\n${wrapToTerminal(notes)}`;
  return printResult(flags.includes('--json'), 0, { savings: measured }, text);
}
