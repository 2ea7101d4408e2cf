import { inspectLogs } from '@synod/log/internal';
import { inspectLedger } from '@synod/runtime/internal';
import { resultJson, successJson } from '../../terminal/json-result.js';
import { withUserErrors } from '../user-errors.js';
import type { LedgerOptions } from './command.js';
import { ledgerText, logJson, logText } from './text.js';
import { isFile, verify } from './verify.js';

/**
 * Runs `synod ledger`, which prints or verifies a write-ahead log (WAL).
 *
 * @returns the exit code: 1 if `--verify` finds a problem, 2 if the printed WAL is corrupt
 * @throws InputError if there is no WAL
 */
export function ledgerCommand(dir: string, options: LedgerOptions): Promise<number> {
  const { verify: shouldVerify = false, json = false } = options;
  return withUserErrors(async () =>
    shouldVerify || (await isFile(dir)) ? verify(dir, json) : printRecords(dir, options),
  );
}

async function printRecords(dir: string, { json = false }: LedgerOptions): Promise<number> {
  const { logs, damage: corruptions } = await inspectLogs(dir);
  if (corruptions[0] !== undefined) throw corruptions[0];
  const [log, ...earlierLogs] = logs.toReversed();
  if (log !== undefined) {
    const earlierField = earlierLogs.length === 0 ? {} : { earlier: earlierLogs.map(logJson) };
    console.log(
      json
        ? successJson({ ...logJson(log), ...earlierField })
        : logs.map((storedLog) => logText(dir, storedLog)).join('\n\n'),
    );
    return 0;
  }
  const ledger = await inspectLedger(dir);
  const { file, length, reading: contents } = ledger;
  // A WAL file is renamed into place only after its header is durable, so a crash cannot explain a missing header.
  const isIntact = contents.rest !== 'damaged' && contents.head !== undefined;
  const fields = { file, length, ...contents };
  console.log(
    json
      ? isIntact
        ? successJson(fields)
        : resultJson(2, { verdict: 'damaged', ...fields })
      : ledgerText(ledger),
  );
  if (isIntact) return 0;
  const reason = contents.reason ?? 'the header is incomplete';
  console.error(
    `synod: ${file} is corrupt at byte ${contents.at}: ${reason}. The node will refuse to start.`,
  );
  return 2;
}
