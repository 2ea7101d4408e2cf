import { parseModule } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import type { OpenedFile } from '../types.js';

/** @throws InputError if a module or a cfg file cannot be parsed */
export async function checkFiles(modules: readonly OpenedFile[], cfgs: readonly OpenedFile[]): Promise<void> {
  for (const { name, text } of modules) await parseModule(text, name);
  for (const { name, text } of cfgs) parseConfig(text, name);
}
