// Generated from the migrated database: npx vitest run tests/e2e/server/database.test.ts --update
import type { Generated, GeneratedAlways } from "kysely";

export interface Tables {
  auditEvents: {
    id: GeneratedAlways<number>;
    organization: string | null;
    actor: string;
    tokenId: string;
    request: string;
    subject: string;
    members: Generated<readonly string[]>;
    status: number | null;
    createdAt: Generated<Date>;
    changes: Generated<object>;
  };
  commitCounters: {
    processId: string;
    slot: number;
    writes: Generated<number>;
  };
  configurations: {
    id: string;
    workspaceId: string;
    status: Generated<string>;
    isSpeculative: boolean;
    queuesRun: boolean;
    archive: Buffer | null;
    createdAt: Generated<Date>;
    isProvisional: Generated<boolean>;
    currentSince: Date | null;
    ingress: object | null;
    uploadedBy: string | null;
    trust: Generated<string>;
    filesDigest: string | null;
  };
  endedSessions: {
    id: string;
    endedAt: Generated<Date>;
  };
  forgeConnections: {
    id: string;
    organization: string;
    name: string;
    serviceProvider: string;
    kind: string;
    url: string;
    apiUrl: string;
    token: Buffer;
    createdAt: Generated<Date>;
    appId: string | null;
    readableRepositories: Generated<readonly string[]>;
  };
  groupFiles: {
    id: string;
    groupId: string;
    ingress: object;
    archive: Buffer;
  };
  groupMembers: {
    groupId: string;
    workspaceId: string;
    isRequired: boolean;
    hasOwnChanges: Generated<boolean>;
    waitsFor: readonly string[];
    filesId: string | null;
    filesRefusal: string | null;
    runId: string | null;
    previewId: string | null;
    previewBasis: Generated<readonly string[]>;
    pausedRunId: string | null;
    approvedBy: string | null;
    approverTokenId: string | null;
    triggerRunId: string | null;
    outcome: string | null;
    reason: string | null;
  };
  jobArtifacts: {
    runId: string;
    name: string;
    content: Buffer;
  };
  jobPieces: {
    jobId: string;
    position: number;
    upload: number;
    content: Buffer;
  };
  jobs: {
    runId: string;
    id: string;
    workspaceId: string;
    workerId: string;
    attempt: number;
    action: string;
    tokenId: string | null;
    leaseMs: number;
    timeoutMs: number;
    seenAt: Generated<Date>;
    task: Buffer | null;
    lastRequest: Generated<number>;
    stateId: string | null;
    progressBytes: Generated<number>;
  };
  journalEntries: {
    workspaceId: string;
    name: string;
    content: Buffer;
  };
  knownHosts: {
    id: string;
    organization: string;
    name: string;
    value: string;
  };
  knownSecrets: {
    id: string;
    workspaceId: string;
    value: Buffer;
    runId: string | null;
    holdingStateId: string | null;
    searchedStateId: string | null;
  };
  moduleVersions: {
    id: string;
    moduleId: string;
    version: string;
    status: string;
    commitId: string | null;
    problem: string | null;
    archive: Buffer | null;
    createdAt: Generated<Date>;
  };
  organizations: {
    name: string;
    workspaceCount: Generated<number>;
    createdAt: Generated<Date>;
    id: Generated<string>;
    executionMode: Generated<string>;
    allowsForceDelete: Generated<boolean>;
    notes: Generated<object>;
    poolId: string | null;
    hasEndedHold: Generated<boolean>;
  };
  people: {
    id: string;
    issuer: string;
    subject: string;
    name: string;
    groups: readonly string[];
    refreshToken: Buffer | null;
    checkedAt: Generated<Date>;
  };
  policies: {
    organization: string;
    name: string;
    source: string;
    updatedBy: string;
    updatedAt: Generated<Date>;
    kind: Generated<string>;
    inputs: Generated<object>;
  };
  poolTokens: {
    id: string;
    poolId: string;
    hash: Buffer;
    description: string;
    creatorId: string;
    createdAt: Generated<Date>;
    usedAt: Date | null;
  };
  processes: {
    id: string;
    writes: Generated<number>;
    confirmedIdentity: string | null;
    isWitness: Generated<boolean>;
    seenAt: Generated<Date>;
  };
  projects: {
    id: string;
    organization: string;
    name: string;
    description: Generated<string>;
    isDefault: Generated<boolean>;
    executionMode: string | null;
    tags: Generated<object>;
    poolId: string | null;
  };
  pullPlans: {
    repositoryId: string;
    number: number;
    workspaceId: string;
    commitId: string;
    settings: string;
    runId: string | null;
    refusal: string | null;
    isShown: Generated<boolean>;
    reviewFiles: Generated<readonly string[]>;
  };
  pullRequests: {
    repositoryId: string;
    number: number;
    headCommit: string;
    baseBranch: string;
    mergeCommit: string | null;
    isSettled: Generated<boolean>;
    reportDigest: string | null;
    commentDigest: string | null;
    title: Generated<string>;
    author: Generated<string>;
  };
  registryModules: {
    id: string;
    organization: string;
    name: string;
    provider: string;
    repositoryId: string | null;
    source: object | null;
    notes: Generated<object>;
    createdAt: Generated<Date>;
  };
  repositories: {
    id: string;
    organization: string;
    address: string;
    connectionId: string;
    identifier: string;
    webhookSecret: Buffer;
    webhookId: string | null;
    webhookUrl: string | null;
    workerId: string | null;
    dueAt: Generated<Date>;
    checkedAt: Date | null;
    problems: Generated<readonly string[]>;
    restoreCheckedAt: Generated<Date>;
  };
  repositoryHints: {
    repositoryId: string;
    commitId: string | null;
  };
  repositoryLinks: {
    workspaceId: string;
    repositoryId: string;
    connectionId: string;
    identifier: string;
    branch: string;
    seenCommit: string;
    problem: string | null;
    installationId: string | null;
    hasSubmodules: Generated<boolean>;
    tagsRegex: Generated<string>;
    seenTags: Generated<readonly string[]>;
    dueCommit: string | null;
    dueSince: Date | null;
    isDueApplied: Generated<boolean>;
    isRestored: Generated<boolean>;
  };
  runArtifacts: {
    runId: string;
    name: string;
    content: Buffer;
  };
  runEvents: {
    id: GeneratedAlways<number>;
    runId: string;
    action: string;
    actor: string | null;
    tokenId: string | null;
    comment: string;
    createdAt: Generated<Date>;
  };
  runGroups: {
    id: string;
    position: GeneratedAlways<number>;
    organization: string;
    kind: string;
    message: string;
    createdBy: string;
    creatorTokenId: string | null;
    autoApply: boolean;
    repositoryId: string | null;
    commitId: string | null;
    pullNumber: number | null;
    createdAt: Generated<Date>;
    endedAt: Date | null;
  };
  runLogs: {
    runId: string;
    phase: string;
    endOffset: number;
    id: string;
    text: Buffer;
  };
  runProgress: {
    runId: string;
    digest: string;
    address: string;
    action: string;
    state: string;
    doneSteps: number;
    elapsedMs: number;
    changedAt: Generated<Date>;
  };
  runTriggers: {
    id: string;
    workspaceId: string;
    sourceId: string;
    createdAt: Generated<Date>;
  };
  runs: {
    id: string;
    position: GeneratedAlways<number>;
    workspaceId: string;
    configurationId: string;
    kind: string;
    status: Generated<string>;
    options: object;
    variables: Buffer;
    autoApply: boolean;
    message: string;
    createdBy: string;
    creatorTokenId: string | null;
    workflowId: string;
    workerId: string | null;
    attempt: Generated<number>;
    interruptions: Generated<number>;
    cancellation: string | null;
    holdReason: string | null;
    hasChanges: Generated<boolean>;
    summary: object | null;
    plannedStateId: string | null;
    hasStartedApply: Generated<boolean>;
    createdAt: Generated<Date>;
    endedAt: Date | null;
    source: Generated<string>;
    changedOutputs: Generated<readonly string[]>;
    inputs: object | null;
    groupId: string | null;
    poolNames: Generated<readonly string[]>;
    workerIds: Generated<readonly string[]>;
    follows: string | null;
    variableDigests: object | null;
    isApprovedByAuthor: Generated<boolean>;
    yieldsToNewer: Generated<boolean>;
  };
  secretBacklog: {
    workspaceId: string;
  };
  settings: {
    name: string;
    value: string;
  };
  sharedScopes: {
    organization: string;
    allowsAll: Generated<boolean>;
    allowedWorkspaces: Generated<readonly string[]>;
    allowedProjects: Generated<readonly string[]>;
    excludedWorkspaces: Generated<readonly string[]>;
  };
  sshKeys: {
    id: string;
    organization: string;
    name: string;
    value: Buffer;
  };
  stateReaders: {
    workspaceId: string;
    readerId: string;
  };
  stateVersions: {
    id: string;
    workspaceId: string;
    runId: string | null;
    serial: number;
    lineage: string;
    md5: string;
    isForced: Generated<boolean>;
    size: Generated<number>;
    resourceCount: Generated<number>;
    restoredFrom: string | null;
    content: Buffer | null;
    createdBy: string;
    createdAt: Generated<Date>;
    secretSpans: Generated<readonly number[]>;
    writerExcerpt: string | null;
    onlyMoves: Generated<boolean>;
    restoredSerial: number | null;
    settlement: string | null;
  };
  teamAccess: {
    id: string;
    teamId: string;
    workspaceId: string | null;
    projectId: string | null;
    level: string;
    rights: object;
  };
  teams: {
    id: string;
    organization: string;
    name: string;
    ssoGroup: string | null;
    isSecret: Generated<boolean>;
    membersManageTokens: Generated<boolean>;
    organizationAccess: Generated<readonly string[]>;
  };
  tokens: {
    id: string;
    hash: Buffer;
    name: string;
    description: Generated<string>;
    role: string;
    organization: string | null;
    workspaceId: string | null;
    parentId: string | null;
    runId: string | null;
    createdAt: Generated<Date>;
    expiresAt: Date;
    revokedAt: Date | null;
    teamId: string | null;
    personId: string | null;
    isPrimary: Generated<boolean>;
    creatorId: string | null;
  };
  unreportedCommits: {
    repositoryId: string;
    commitId: string;
  };
  usedKeys: {
    id: string;
  };
  variableSetUses: {
    setId: string;
    workspaceId: string | null;
    projectId: string | null;
  };
  variableSets: {
    id: string;
    organization: string;
    projectId: string | null;
    name: string;
    description: Generated<string>;
    isGlobal: Generated<boolean>;
    hasPriority: Generated<boolean>;
  };
  variables: {
    id: string;
    workspaceId: string | null;
    category: string;
    key: string;
    value: Buffer;
    description: string;
    isHcl: boolean;
    isSensitive: boolean;
    setId: string | null;
    version: Generated<number>;
  };
  webhooks: {
    id: string;
    organization: string;
    workspaceId: string | null;
    name: string;
    triggers: readonly string[];
    target: Buffer;
    lastDelivery: string | null;
    format: Generated<string>;
    isEnabled: Generated<boolean>;
  };
  workerPools: {
    id: string;
    organization: string;
    name: string;
    allowsAll: Generated<boolean>;
    allowedWorkspaces: Generated<readonly string[]>;
    allowedProjects: Generated<readonly string[]>;
    excludedWorkspaces: Generated<readonly string[]>;
    createdAt: Generated<Date>;
  };
  workers: {
    id: string;
    isDead: Generated<boolean>;
    seenAt: Generated<Date>;
    poolId: string | null;
    version: string | null;
    tokenId: string | null;
  };
  workspaces: {
    id: string;
    organization: string;
    name: string;
    nameTrigrams: GeneratedAlways<readonly string[] | null>;
    projectId: string;
    description: Generated<string>;
    executionMode: Generated<string>;
    autoApply: Generated<boolean>;
    workingDirectory: Generated<string>;
    terraformVersion: Generated<string>;
    dialect: Generated<string>;
    sharesState: Generated<boolean>;
    tags: Generated<object>;
    lockTokenId: string | null;
    lockRunId: string | null;
    lockHolder: string | null;
    lockReason: Generated<string>;
    stateVersionId: string | null;
    resourceCount: Generated<number>;
    latestRunId: string | null;
    appliedRunId: string | null;
    runCount: Generated<number>;
    driftIntervalSeconds: Generated<number>;
    nextDriftAt: Date | null;
    drift: object | null;
    createdAt: Generated<Date>;
    tagNames: Generated<readonly string[]>;
    inheritsExecutionMode: Generated<boolean>;
    pinsRelease: Generated<boolean>;
    allowsDestroy: Generated<boolean>;
    autoAppliesTriggered: Generated<boolean>;
    sharesStateInProject: Generated<boolean>;
    hasStructuredLogs: Generated<boolean>;
    notes: Generated<object>;
    poolId: string | null;
    sshKeyId: string | null;
    runStatus: string | null;
    runCreatedAt: Date | null;
    failedChecks: Generated<readonly string[]>;
    readWorkspaces: readonly string[] | null;
    firstTag: GeneratedAlways<string | null>;
    codeReads: Generated<readonly string[]>;
    behind: object | null;
    inputs: object | null;
    outputDigests: object | null;
    isRestored: Generated<boolean>;
    statusFlags: GeneratedAlways<number>;
    approvedRunId: string | null;
    isHalfApplied: Generated<boolean>;
  };
}
