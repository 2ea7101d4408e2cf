import { writeFile } from 'node:fs/promises';
import { InputError } from '@synod/tla';

export async function writeReportFile(file: string, text: string): Promise<void> {
  try {
    await writeFile(file, text);
  } catch (cause) {
    const message = `cannot write the report: ${(cause as Error).message}`;
    throw new InputError('report', message, { file }, { cause });
  }
}
