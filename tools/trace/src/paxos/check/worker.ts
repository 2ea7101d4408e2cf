import { serveJobs } from '@synod/tla/node';
import { type CheckEvent, type CheckJob, checkConformance, type Result } from './model.js';

serveJobs<CheckJob, Result, CheckEvent>(checkConformance);
