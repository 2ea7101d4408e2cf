import type { NodeLog } from '@synod/runtime';
import { type AlarmType, alarmTypes, type ServiceStatus } from '../../protocol/status.js';
import type { Service } from '../../server/service.js';
import { ClusterMetadata } from '../cluster-metadata.js';

/** How often alarms are polled, so that changes are logged. A status request checks them too. */
const intervalMs = 500;

const effects: Readonly<Record<AlarmType, string>> = {
  NOSPACE: 'the store reached its quota, and puts and new leases of etcd clients are rejected',
  CORRUPT: "a member's state may be corrupt, and key requests of etcd clients are rejected",
};

/**
 * Adds the store's alarms to the status of a member, and logs their changes. Alarms are replicated, so every member
 * reports them, even one that does not serve the etcd API.
 */
export function reportAlarms(service: Service, log: NodeLog, stopped: Promise<void>): Service {
  let logged: readonly AlarmType[] = [];
  const status = (): ServiceStatus => {
    const baseStatus = service.status();
    if (service.machine.failed.aborted) return { ...baseStatus, alarms: logged };
    const { alarms: raised } = new ClusterMetadata(service.machine.query({ type: 'notes' }));
    const alarms = alarmTypes.filter(
      (type) =>
        raised.some(({ alarm }) => alarm === type) ||
        (type === 'CORRUPT' && baseStatus.different !== undefined),
    );
    for (const alarm of alarmTypes) {
      const isActive = alarms.includes(alarm);
      if (isActive !== logged.includes(alarm)) logChange(log, alarm, isActive);
    }
    logged = alarms;
    return { ...baseStatus, alarms };
  };
  const timer = setInterval(status, intervalMs).unref();
  const stop = (): void => clearInterval(timer);
  stopped.then(stop, stop);
  return { ...service, status };
}

function logChange(log: NodeLog, alarm: AlarmType, isActive: boolean): void {
  const fields = { alarm };
  if (isActive) {
    const message = `alarm ${alarm} is raised: ${effects[alarm]}. Run "synod status" for the next steps`;
    log({ level: 'error', event: 'alarm-raised', fields, message });
  } else log({ level: 'info', event: 'alarm-cleared', fields, message: `alarm ${alarm} is cleared` });
}
