package io.quorate.kotlintests

import ch.qos.logback.classic.Logger
import ch.qos.logback.classic.spi.ILoggingEvent
import ch.qos.logback.core.read.ListAppender
import io.quorate.QuorateClient
import io.quorate.cache.QuorateCacheAutoConfiguration
import io.quorate.cache.QuorateCacheManager
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletableFuture.completedFuture
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking
import org.awaitility.Awaitility
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.slf4j.LoggerFactory
import org.springframework.boot.WebApplicationType
import org.springframework.boot.autoconfigure.AutoConfigurationPackage
import org.springframework.boot.autoconfigure.ImportAutoConfiguration
import org.springframework.boot.builder.SpringApplicationBuilder
import org.springframework.cache.annotation.CacheEvict
import org.springframework.cache.annotation.CachePut
import org.springframework.cache.annotation.Cacheable
import org.springframework.cache.annotation.EnableCaching
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.reactive.executeAndAwait
import org.springframework.transaction.support.DefaultTransactionDefinition
import reactor.core.publisher.Mono
import reactor.core.scheduler.Schedulers

data class LazyQuery(val text: String) {
    val words by lazy { text.split(" ") }
}

/** Each function ends on the thread that completes its answer. */
open class Prices(private val loads: AtomicInteger) {
    @Cacheable("prices", key = "#id")
    open suspend fun find(id: String, answer: CompletableFuture<String?>): String? = answer.await()

    @Cacheable("prices", key = "#id", sync = true)
    open suspend fun findOnce(id: String, answer: CompletableFuture<String?>): String? = answer.await()

    @CachePut("prices", key = "#id")
    open suspend fun change(id: String, answer: CompletableFuture<String?>): String? = answer.await()

    @CacheEvict("prices", key = "#id")
    open suspend fun remove(id: String, answer: CompletableFuture<String?>) {
        answer.await()
    }

    @Cacheable("search")
    open fun count(query: Query) = query.words.size.also { loads.incrementAndGet() }

    @Cacheable("search")
    open fun count(query: LazyQuery, page: Int) = query.words.size
}

/** Spring's reactive transactions with all their callbacks, but without a database. */
class EmptyTransactions : AbstractReactiveTransactionManager() {
    override fun doGetTransaction(manager: TransactionSynchronizationManager): Any = manager

    override fun doBegin(manager: TransactionSynchronizationManager, transaction: Any, definition: TransactionDefinition) = Mono.empty<Void>()

    override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) = Mono.empty<Void>()

    override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) = Mono.empty<Void>()
}

@Configuration(proxyBeanMethods = false)
@EnableCaching
@AutoConfigurationPackage
@ImportAutoConfiguration(QuorateCacheAutoConfiguration::class)
open class Shop {
    @Bean
    fun client(): QuorateClient = QuorateClient.connect(EMBEDDED)

    @Bean
    fun loads() = AtomicInteger()

    @Bean
    fun prices(loads: AtomicInteger) = Prices(loads)
}

@Timeout(120)
class SuspendingCacheTest {
    private val context = SpringApplicationBuilder(Shop::class.java).web(WebApplicationType.NONE).run()
    private val prices = context.getBean(Prices::class.java)
    private val never = CompletableFuture<String?>()

    @AfterEach
    fun stop() = context.close()

    /** Answers on an event loop, and fails if Spring's part of the call has stayed there. */
    private fun <T> answered(value: String?, call: suspend (CompletableFuture<String?>) -> T): T = runBlocking {
        val answer = CompletableFuture<String?>()
        val result = async(Dispatchers.Unconfined) { call(answer).also { assertFalse(Schedulers.isInNonBlockingThread()) } }
        Awaitility.await().atMost(Duration.ofMinutes(1)).until { answer.numberOfDependents > 0 }
        Schedulers.single().schedule { answer.complete(value) }
        result.await()
    }

    @Test
    fun shouldPutAndEvictOffTheEventLoopWhenAFunctionSuspends() {
        assertEquals("100", answered("100") { prices.find("tea", it) })
        assertEquals("100", runBlocking { prices.find("tea", never) })

        answered("200") { prices.change("tea", it) }
        assertEquals("200", runBlocking { prices.findOnce("tea", never) })

        answered(null) { prices.remove("tea", it) }
        assertEquals("300", answered("300") { prices.findOnce("tea", it) })
        assertEquals("300", runBlocking { prices.find("tea", never) })
    }

    @Test
    fun shouldCacheOnlyWhatCommitsWhenAFunctionLoadsInAReadOnlyTransaction() = runBlocking {
        val transactions = TransactionalOperator.create(EmptyTransactions(), DefaultTransactionDefinition().apply { isReadOnly = true })
        for ((id, load) in listOf("tea" to prices::find, "milk" to prices::findOnce)) {
            transactions.executeAndAwait { transaction ->
                assertEquals("rolled back", load(id, completedFuture("rolled back")))
                transaction.setRollbackOnly()
            }
            assertEquals("committed", transactions.executeAndAwait { load(id, completedFuture("committed")) })
            assertEquals("committed", load(id, completedFuture("loaded again")))
        }
    }

    @Test
    fun shouldWarnOfALazyKeyAndHitWhenItsAdviceIsFollowed() {
        val warnings = ListAppender<ILoggingEvent>().apply { start() }
        val logger = LoggerFactory.getLogger(QuorateCacheManager::class.java) as Logger
        logger.addAppender(warnings)
        try {
            repeat(5) { prices.count(Query("green tea")) }
            assertEquals(1, context.getBean(AtomicInteger::class.java).get())
            assertEquals(listOf<ILoggingEvent>(), warnings.list)

            prices.count(LazyQuery("green tea"), 1)
            val warning = warnings.list.single().formattedMessage
            assertTrue("LazyQuery" in warning && "@delegate:Transient" in warning && "green" !in warning, warning)
        } finally {
            logger.detachAppender(warnings)
        }
    }
}
