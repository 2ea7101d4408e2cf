import { savings } from '@synod/simulator';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import { refuse } from './options.js';

/** With more runs, the first decimal stays as it is. */
const runs = 200;

const heads = ['optimisation', 'messages', 'with it', 'delays', 'with it', 'situation'];

const notes = `\
Five nodes. A delay is the time that a message takes, here 10 ms; disks write at once.
Messages between nodes are counted until all know the chosen value.
In a log, they are counted until the client of a command has its answer.`;

/**
 * `synod simulate --savings`: measures what each optimisation of Paxos saves.
 *
 * @param flags all that were given
 */
export function savingsCommand(flags: readonly string[], color: boolean): 0 {
  const other = flags.find((flag) => flag !== '--savings' && flag !== '--json');
  if (other !== undefined) refuse(`${other} is not for --savings, which always makes the same runs`);
  const measured = savings({ runs });
  const rows = measured.map(({ optimisation, situation, without, with: used }) => {
    const figures = [without.messages, used.messages, without.delays, used.delays];
    return [optimisation, ...figures.map((figure) => figure.toFixed(1)), situation];
  });
  const text = `${plainTable(heads, rows, colours(color))}\n\n${wrapToTerminal(notes)}`;
  return printResult(flags.includes('--json'), 0, { savings: measured }, text);
}
