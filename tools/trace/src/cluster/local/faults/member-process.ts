import { writeFileSync } from 'node:fs';
import { openLog } from '@synod/log';
import { pinoLog } from '@synod/runtime';
import { type MemberTask, runMember, untilStopped } from './member.js';

await runMember(runLog);

/** Runs a replicated log whose state machine is the list of all applied commands, one per line. */
async function runLog(task: MemberTask): Promise<void> {
  const { id, options } = task;
  let lines: string[] = [];
  const log = await openLog({
    ...options,
    id,
    log: await pinoLog(id, 'warn'),
    *snapshot() {
      const batchSize = 10_000;
      for (let from = 0; from < lines.length; from += batchSize)
        yield `${lines.slice(from, from + batchSize).join('\n')}\n`;
    },
  });
  const apply = async (): Promise<void> => {
    for await (const entry of log.entries()) {
      if (entry.type === 'command') {
        lines.push(Buffer.from(entry.command).toString());
        continue;
      }
      const chunks: Uint8Array[] = [];
      for await (const chunk of entry.chunks) chunks.push(chunk);
      lines = Buffer.concat(chunks).toString().split('\n').slice(0, -1);
    }
  };
  // If the member fails, both promises reject with its error.
  await Promise.all([untilStopped(task, log), apply()]);
  writeFileSync(task.commands, lines.map((line) => `${line}\n`).join(''));
}
