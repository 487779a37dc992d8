package io.github.reactiveraft.recipes;

import java.util.List;
import java.util.Map;

/**
 * The numbers of all records, in the log, in snapshots and on the wire. A released record keeps its number and its
 * components for ever. A new command needs a new command version in {@link RecipeMachine}.
 */
final class Schema {

    static final List<Map.Entry<Integer, Class<? extends Record>>> TYPES = List.of(
            Map.entry(1, RecipeState.Position.class),
            Map.entry(2, MessageTypes.Numeric.class),
            Map.entry(3, MessageTypes.Refused.class),
            Map.entry(4, MessageTypes.Tick.class),
            Map.entry(5, MessageTypes.LastIndex.class),
            Map.entry(10, SessionRules.Live.class),
            Map.entry(11, SessionRules.Id.class),
            Map.entry(12, SessionRules.Open.class),
            Map.entry(13, SessionRules.Renew.class),
            Map.entry(14, SessionRules.Renewed.class),
            Map.entry(15, SessionRules.Close.class),
            Map.entry(20, ClaimRules.Claim.class),
            Map.entry(21, ClaimRules.Waiter.class),
            Map.entry(22, ClaimRules.Granted.class),
            Map.entry(23, ClaimRules.Acquire.class),
            Map.entry(24, ClaimRules.Release.class),
            Map.entry(30, PermitRules.Permits.class),
            Map.entry(31, PermitRules.Usage.class),
            Map.entry(32, PermitRules.Holder.class),
            Map.entry(33, PermitRules.HoldersChanged.class),
            Map.entry(34, PermitRules.ListHolders.class),
            Map.entry(35, PermitRules.Notes.class),
            Map.entry(40, MapRules.Stored.class),
            Map.entry(41, MapRules.Removed.class),
            Map.entry(42, MapRules.Put.class),
            Map.entry(43, MapRules.PutIfEqual.class),
            Map.entry(44, MapRules.Remove.class),
            Map.entry(45, MapRules.Get.class),
            Map.entry(46, MapRules.Scan.class),
            Map.entry(47, MapRules.Page.class),
            Map.entry(50, CounterRules.Count.class),
            Map.entry(51, CounterRules.Add.class),
            Map.entry(52, CounterRules.Get.class),
            Map.entry(60, LegacyRateLimitRules.Debt.class),
            Map.entry(61, LegacyRateLimitRules.Reserve.class),
            Map.entry(70, QueueRules.Item.class),
            Map.entry(71, QueueRules.Delayed.class),
            Map.entry(72, QueueRules.Taken.class),
            Map.entry(73, QueueRules.NextItem.class),
            Map.entry(74, QueueRules.Offer.class),
            Map.entry(75, QueueRules.Settle.class),
            Map.entry(76, QueueRules.Fetch.class),
            Map.entry(77, QueueRules.Fetched.class),
            // Command version 2. Rows of these types exist only after one of its commands.
            Map.entry(80, SessionRules.Client.class),
            Map.entry(81, SessionRules.OpenAs.class),
            Map.entry(85, PermitRules.Size.class),
            Map.entry(86, PermitRules.Resize.class),
            Map.entry(90, RevocationRules.Notice.class),
            Map.entry(91, RevocationRules.Eviction.class),
            Map.entry(92, RevocationRules.Revoked.class),
            Map.entry(93, RevocationRules.RevokeHolders.class),
            Map.entry(94, RevocationRules.RevokeSession.class),
            Map.entry(100, QuotaRules.Share.class),
            Map.entry(101, QuotaRules.Announce.class),
            Map.entry(102, QuotaRules.GetShares.class),
            Map.entry(103, QuotaRules.Shares.class),
            Map.entry(104, QuotaRules.Used.class),
            Map.entry(110, TokenBucketRules.Rate.class),
            Map.entry(111, TokenBucketRules.Bucket.class),
            Map.entry(112, TokenBucketRules.Decided.class),
            Map.entry(113, TokenBucketRules.Take.class),
            Map.entry(120, QueueSizeAndRemovalRules.Cancel.class),
            Map.entry(121, QueueSizeAndRemovalRules.Clear.class),
            Map.entry(122, QueueSizeAndRemovalRules.Move.class),
            Map.entry(123, QueueSizeAndRemovalRules.Count.class),
            Map.entry(124, QueueSizeAndRemovalRules.Counted.class),
            Map.entry(125, QueueSizeAndRemovalRules.Withdraw.class),
            Map.entry(130, NameListingRules.ListNames.class),
            Map.entry(131, NameListingRules.Names.class),
            Map.entry(132, NameListingRules.Named.class),
            Map.entry(140, SessionInspectionRules.SessionView.class),
            Map.entry(141, SessionInspectionRules.ClaimView.class),
            Map.entry(142, SessionInspectionRules.ListSessions.class),
            Map.entry(143, SessionInspectionRules.Sessions.class),
            Map.entry(144, SessionInspectionRules.ListClaims.class),
            Map.entry(145, SessionInspectionRules.Line.class));

    static final RecordCodec CODEC = new RecordCodec(TYPES);

    private Schema() {}
}
