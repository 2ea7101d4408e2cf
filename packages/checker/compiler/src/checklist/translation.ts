import type { Checklist } from '@synod/checklist/internal';
import type { Modules } from '../resolve/load-modules.js';

/** Lists the check that each PlusCal algorithm matches its translation. */
export function listTranslations(checklist: Checklist, modules: Modules): void {
  for (const { name, lines } of modules.values()) {
    if (!lines.some((line) => /--(?:fair\s+)?algorithm\b/.test(line))) continue;
    const check = { kind: 'translation', name } as const;
    checklist.add(check);
    checklist.waive(check, 'no-translator');
  }
}
