import type { Checklist } from '@synod/checklist/internal';
import { translationStatus } from '../parse/pluscal.js';
import type { Modules } from '../resolve/load-modules.js';

/** Lists and decides the check that each PlusCal algorithm matches its translation. */
export function listTranslations(checklist: Checklist, modules: Modules): void {
  for (const module of modules.values()) {
    const status = translationStatus(module);
    if (status === undefined) continue;
    const check = { kind: 'translation', name: module.name } as const;
    checklist.add(check);
    if (status.type === 'current' || status.type === 'translated')
      checklist.pass(check, { unit: 'algorithms', count: 1 });
    else if (status.type === 'not-compared') checklist.remark(check, 'no-translator', status.reason);
    else if (status.type === 'out-of-scope') checklist.remark(check, 'checksum-only', status.reason);
    else if (status.type === 'differs') checklist.remark(check, 'translation-differs', status.reason);
    else checklist.leaveUndecided(check, status.reason);
  }
}
