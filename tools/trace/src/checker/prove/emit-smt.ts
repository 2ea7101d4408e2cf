import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TheoremResult } from '@synod/prover';
import { type ProvedQuery, standaloneScript } from '@synod/prover/internal';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';

export type SmtWriter = (module: string, theorem: TheoremResult, queries: readonly ProvedQuery[]) => void;

const format = 'synod-smt';
const indexName = 'index.json';
const queryName = /^\w+-\d{4,}\.smt2$/;

/**
 * Prepares the directory of `--emit-smt`, and returns a function that adds a theorem to it. The index is rewritten after
 * each theorem, so that it also describes an interrupted run.
 *
 * @throws InputError `no-file` if the directory cannot be written, or holds files other than an earlier run's
 */
export function openSmtDirectory(directory: string): SmtWriter {
  const theorems: object[] = [];
  let count = 0;
  const writeIndex = (): void =>
    writeFileSync(
      join(directory, indexName),
      `${JSON.stringify({ format, version: 1, theorems }, undefined, 2)}\n`,
    );
  reportingErrors(directory, () => {
    mkdirSync(directory, { recursive: true });
    removeEarlierQueries(directory);
    writeIndex();
  });
  return (module, { name, statement, outcome, using, assuming }, queries) =>
    reportingErrors(directory, () => {
      const files = queries.map((query) => {
        const file = `${module.replaceAll(/\W/g, '_')}-${String(++count).padStart(4, '0')}.smt2`;
        writeFileSync(join(directory, file), standaloneScript(query));
        return { file, goal: query.goal };
      });
      theorems.push({ module, name, statement, outcome, using, assuming, queries: files });
      writeIndex();
    });
}

/** A query that is left from an earlier run would look like a part of this run's proof. */
function removeEarlierQueries(directory: string): void {
  const names = readdirSync(directory);
  if (!hasOwnIndex(directory) && names.some((name) => name === indexName || queryName.test(name)))
    throw new Error('it has files that would be replaced; choose a new directory');
  for (const name of names) if (queryName.test(name)) rmSync(join(directory, name));
}

function hasOwnIndex(directory: string): boolean {
  try {
    return (
      (JSON.parse(readFileSync(join(directory, indexName), 'utf8')) as { format?: unknown }).format === format
    );
  } catch {
    return false;
  }
}

function reportingErrors(directory: string, write: () => void): void {
  try {
    write();
  } catch (cause) {
    const message = `cannot write the SMT-LIB files: ${describeFileError(cause)}`;
    throw new InputError('no-file', message, { file: directory }, { cause });
  }
}
