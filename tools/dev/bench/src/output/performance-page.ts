import { readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { InputError } from '@synod/tla';

/** The lines of a page between which a table stands. */
export interface Marks {
  readonly begin: string;
  readonly end: string;
}

const programMarks: Marks = {
  begin: '<!-- what npm run bench printed: begin -->',
  end: '<!-- end -->',
};

export const logMarks: Marks = {
  begin: '<!-- what npm run bench -- log printed: begin -->',
  end: '<!-- end of the log -->',
};

export const servicesMarks: Marks = {
  begin: '<!-- what npm run bench -- services printed: begin -->',
  end: '<!-- end of the services -->',
};

/**
 * Puts a table into a page, in place of the one that is there.
 *
 * @throws InputError if the page has no place for it
 */
export async function writeInto(
  file: string,
  table: string,
  { begin, end }: Marks = programMarks,
): Promise<void> {
  const text = await readFile(file, 'utf8');
  const [from, to] = [text.indexOf(begin), text.indexOf(end)];
  if (from < 0 || to < from) {
    throw new InputError('page', `there is no place for the table: put the lines "${begin}" and "${end}"`, {
      file,
    });
  }
  await writeFile(file, `${text.slice(0, from)}${begin}\n\n${table}\n\n${text.slice(to)}`);
}

/** The machine on which the figures were measured. */
export interface Machine {
  readonly cores: number;
  readonly processor: string;
  readonly memoryBytes: number;
  readonly node: string;
}

export function thisMachine(): Machine {
  const processors = cpus();
  return {
    cores: processors.length,
    processor: processors[0]?.model.trim() ?? 'unknown',
    memoryBytes: totalmem(),
    node: process.versions.node,
  };
}

/** One line about a machine. */
export function machineText({ cores, processor, memoryBytes, node }: Machine): string {
  return `${cores} cores (${processor}), ${Math.round(memoryBytes / 2 ** 30)} GB, Node ${node}`;
}
