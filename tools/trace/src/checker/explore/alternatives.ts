import { relative } from 'node:path';
import { shellQuote } from '../../terminal/shell-quote.js';
import type { Report } from './report.js';

/** A command to try on a model that is too large to explore. The field names appear in the JSON output. */
export interface Alternative {
  readonly command: string;
  /** A description of the command, starting with a verb. */
  readonly does: string;
}

/** Suggests other commands for the same files if the search hit the memory, time or state limit. */
export function alternatives({ result: { reason }, source, flags }: Report): readonly Alternative[] {
  const hitLimit = reason === 'memory' || reason === 'max-states' || reason === 'timeout';
  if (!hitLimit || flags.simulate === true) return [];
  const [file = '', cfg = ''] = [source.file, source.cfg].map((path) => shellQuote(relative('', path)));
  const explore = `synod explore ${file}${cfg === file.replace(/\.tla$/, '.cfg') ? '' : ` --cfg ${cfg}`}`;
  const java = 'java -cp tla2tools.jar tlc2.tool.distributed';
  return [
    { command: `${explore} --simulate`, does: 'searches for violations on random walks' },
    {
      command: `${explore} --until NAME`,
      does: 'stops at the first state in which a definition is TRUE',
    },
    {
      command: `apalache-mc check --config=${cfg} --length=10 ${file}`,
      does: 'checks all behaviours of up to 10 steps symbolically; requires type annotations on variables and constants',
    },
    {
      command: `${java}.TLCServer -config ${cfg} ${file}`,
      does: 'starts a distributed TLC run',
    },
    { command: `${java}.TLCWorker HOST`, does: 'adds a worker machine to the TLC server on HOST' },
  ];
}
